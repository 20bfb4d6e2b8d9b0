package io.muster.gateway;

import io.muster.gateway.config.TlsConfig;
import io.muster.gateway.message.KafkaFrames;
import io.muster.gateway.message.PinnedVersions;
import io.muster.gateway.tls.LocalHandshake;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import javax.net.SocketFactory;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/**
 * Connects to its own gateway as the clients of a dead gateway would, so that their code is loaded and compiled when
 * they come (ADR 14). It never joins, so it changes nothing, here or upstream.
 */
public final class WarmUpClient {
    /** HotSpot compiles a method after about 250 calls. */
    static final int CONNECTIONS = 300;

    /** A handshake costs far more than the rest of a connection, and its loops are compiled after a few. */
    public static final int TLS_CONNECTIONS = 30;

    /** Its client id, and the group, member and topic that it names. */
    private static final String NAME = "muster-warm-up";

    private static final int TIMEOUT_MILLIS = 10_000;
    private static final short API_VERSIONS_VERSION = 3;

    private final InetSocketAddress gateway;
    private final SocketFactory sockets;
    private final int connections;
    private boolean sendsHeartbeats;

    /** @param anonymous whether the brokers take requests without authentication; otherwise only ApiVersions is sent */
    WarmUpClient(InetSocketAddress gateway, Optional<TlsConfig> tls, boolean anonymous) {
        this.sockets = tls.isPresent() ? LocalHandshake.clientContext().getSocketFactory() : SocketFactory.getDefault();
        this.connections = tls.isPresent() ? TLS_CONNECTIONS : CONNECTIONS;
        this.gateway = gateway;
        this.sendsHeartbeats = anonymous;
    }

    /** Opens one connection after the other. The first unexpected answer ends the heartbeats, so an authorizer denies only one. */
    void run() throws IOException {
        run(connections);
    }

    /** Enough to load the code. */
    void runOnce() throws IOException {
        run(1);
    }

    private void run(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            try (Socket socket = sockets.createSocket()) {
                socket.setTcpNoDelay(true);
                socket.setSoTimeout(TIMEOUT_MILLIS);
                socket.connect(gateway, TIMEOUT_MILLIS);
                call(
                        socket,
                        new ApiVersionsRequestData().setClientSoftwareName(NAME).setClientSoftwareVersion("1"),
                        API_VERSIONS_VERSION);
                sendsHeartbeats =
                        sendsHeartbeats && tryConsumerHeartbeat(socket) && (i > 0 || tryStreamsHeartbeat(socket));
            }
        }
    }

    private static boolean tryConsumerHeartbeat(Socket socket) throws IOException {
        ApiMessage heartbeat = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(NAME)
                .setMemberId(NAME)
                .setMemberEpoch(1)
                .setSubscribedTopicNames(List.of(NAME))
                .setTopicPartitions(List.of());
        ApiMessage answer = call(socket, heartbeat, PinnedVersions.latest(ApiKeys.CONSUMER_GROUP_HEARTBEAT));
        return isExpected(((ConsumerGroupHeartbeatResponseData) answer).errorCode());
    }

    /** Once is enough to load the classes: most of the way is the same as a consumer's. */
    private static boolean tryStreamsHeartbeat(Socket socket) throws IOException {
        ApiMessage heartbeat = new StreamsGroupHeartbeatRequestData()
                .setGroupId(NAME)
                .setMemberId(NAME)
                .setMemberEpoch(1);
        ApiMessage answer = call(socket, heartbeat, PinnedVersions.latest(ApiKeys.STREAMS_GROUP_HEARTBEAT));
        return isExpected(((StreamsGroupHeartbeatResponseData) answer).errorCode());
    }

    /** A cluster that is starting has no leader yet. */
    private static boolean isExpected(short errorCode) {
        Errors error = Errors.forCode(errorCode);
        return error == Errors.GROUP_ID_NOT_FOUND || error.exception() instanceof RetriableException;
    }

    private static ApiMessage call(Socket socket, ApiMessage request, short version) throws IOException {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        socket.getOutputStream().write(Utils.toArray(KafkaFrames.request(api, version, NAME, 0, request)));
        DataInputStream in = new DataInputStream(socket.getInputStream());
        ByteBuffer response = ByteBuffer.wrap(in.readNBytes(in.readInt()));
        KafkaFrames.skipResponseHeader(response, api, version);
        return KafkaFrames.readResponse(response, api, version);
    }
}
