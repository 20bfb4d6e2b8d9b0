package io.muster.gateway.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.StandInBroker;
import io.muster.gateway.channel.HostNames;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.proxy.BrokerConnector;
import io.muster.gateway.upstream.BrokerAddress;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A broker's host name has two addresses, and the broker is at the second. Only Linux has more than one loopback address. */
@EnabledOnOs(OS.LINUX)
class SeveralAddressesTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final StandInBroker broker = new StandInBroker();
    private final InetSocketAddress wrong = new InetSocketAddress("127.0.0.2", broker.port());
    private final Node node = new Node(0, "kafka.test", broker.port());
    private final UpstreamConfig config = new UpstreamConfig(List.of("127.0.0.1:" + broker.port()), "test", Map.of());
    private final Socket refusing = new Socket();
    private final ServerSocket silent = new ServerSocket();
    private final HostNames names = new HostNames(this::lookUp);
    private final BrokerClient client = new BrokerClient(config, names);
    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

    SeveralAddressesTest() throws IOException {}

    @AfterEach
    void stop() throws Exception {
        client.close();
        loops.shutdownGracefully(0, 10, TimeUnit.SECONDS).sync();
        refusing.close();
        silent.close();
        broker.close();
    }

    @Test
    void ownCall_passesAnAddressThatRefuses() throws Exception {
        refuse();
        assertThat(ClusterView.of(client, node).get().brokers()).containsKey(0);
    }

    @Test
    void ownCall_passesASilentAddress_andAvoidsItAfterwards() throws Exception {
        silent.bind(wrong);
        // Given that the client's classes are loaded
        assertThat(ClusterView.of(client, new Node(1, "127.0.0.1", broker.port())))
                .succeedsWithin(LIMIT);

        // Then
        assertThat(new BrokerCalls(client, 1_000).metadata(node, List.of())).succeedsWithin(LIMIT);
        assertThat(takeSilentConnections()).isPositive();
        assertThat(new BrokerCalls(client, 60_000).metadata(node, List.of())).succeedsWithin(LIMIT);
        assertThat(takeSilentConnections()).isZero();
    }

    @Test
    void ownCall_avoidsAnAddress_atWhichTheBrokerHadNoMetadata() throws IOException {
        refuse();
        broker.answers(ApiKeys.METADATA, request -> Optional.of(new MetadataResponseData()));
        InetSocketAddress right = new InetSocketAddress(InetAddress.getLoopbackAddress(), broker.port());

        assertThat(ClusterView.of(client, node))
                .failsWithin(LIMIT)
                .withThrowableThat()
                .withMessageContaining("has no metadata yet");

        assertThat(names.find("reversed.test", node.port()).join()).containsExactly(wrong, right);
    }

    @Test
    void clientsConnection_passesAnAddressThatRefuses_andAvoidsItAfterwards() throws Exception {
        refuse();

        assertThat(connect(node.host()).channel().isActive()).isTrue();
        assertThat(names.find(node.host(), node.port()).get()).endsWith(wrong);
    }

    @Test
    void clientsConnection_toAnUnknownHost_fails() throws Exception {
        ChannelFuture attempt = connect("unknown.test");

        assertThat(attempt.cause()).isInstanceOf(UnknownHostException.class);
        assertThat(attempt.channel().isOpen()).isFalse();
    }

    private ChannelFuture connect(String host) throws Exception {
        CompletableFuture<ChannelFuture> attempt = new CompletableFuture<>();
        new BrokerConnector(
                        loops.next(),
                        NioSocketChannel.class,
                        names,
                        Optional.empty(),
                        socket -> new ChannelInboundHandlerAdapter())
                .connect(new BrokerAddress(host, broker.port()), ChannelInboundHandlerAdapter::new, attempt::complete);
        return attempt.get(30, TimeUnit.SECONDS);
    }

    /** Counts the connections to the silent address since the last call. They wait in its backlog. */
    private int takeSilentConnections() throws IOException {
        silent.setSoTimeout(1);
        int count = 0;
        while (true) {
            try {
                silent.accept().close();
                count++;
            } catch (SocketTimeoutException e) {
                return count;
            }
        }
    }

    /** Holds the first address without listening there. */
    private void refuse() throws IOException {
        refusing.bind(wrong);
    }

    private InetAddress[] lookUp(String host) throws UnknownHostException {
        return switch (host) {
            case "kafka.test" -> new InetAddress[] {wrong.getAddress(), InetAddress.getLoopbackAddress()};
            case "127.0.0.1" -> new InetAddress[] {InetAddress.getLoopbackAddress()};
            case "reversed.test" -> new InetAddress[] {InetAddress.getLoopbackAddress(), wrong.getAddress()};
            default -> throw new UnknownHostException(host);
        };
    }
}
