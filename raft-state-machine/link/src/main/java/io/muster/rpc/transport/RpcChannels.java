package io.muster.rpc.transport;

import io.grpc.netty.NettyChannelBuilder;
import io.muster.security.ClusterCredentials;
import io.netty.channel.ChannelOption;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Builds channels to a node's rpc port that give up a vanished peer within seconds. */
public final class RpcChannels {
    private static final int CONNECT_TIMEOUT_MILLIS = 3_000;
    /** gRPC lets no client ping more often. */
    private static final int PING_SECONDS = 10;
    /** With Netty's native transport, also the time for which sent bytes may stay unacknowledged. */
    private static final int TIMEOUT_SECONDS = 5;

    private RpcChannels() {}

    public static NettyChannelBuilder to(String host, int port, @Nullable ClusterCredentials credentials) {
        return NettyChannelBuilder.forAddress(host, port, RpcCredentials.ofClient(credentials))
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .keepAliveWithoutCalls(true);
    }
}
