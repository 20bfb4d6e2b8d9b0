package io.muster.raft.peer;

import java.lang.reflect.Field;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.Epoll;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.EpollChannelOption;

/** Ends the connections of the Raft port within seconds when their peer has vanished. TCP by itself takes a quarter of an hour. */
final class RaftKeepAlive {
    /** Short, because the kernel doubles its wait between two attempts, and the name may have a new address by now. */
    private static final int CONNECT_TIMEOUT_MILLIS = 3_000;

    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int IDLE_SECONDS = 2;
    /** gRPC lets no client ping more often. */
    private static final int CLIENT_PING_SECONDS = 10;

    private RaftKeepAlive() {}

    static void configure(NettyServerBuilder server) {
        server.keepAliveTime(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .keepAliveTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true);
    }

    /**
     * Prefers the kernel's probes to pings, because a busy peer answers them too.
     *
     * @param delegate what gRPC shows its configurator of a channel's builder
     */
    static void configure(ManagedChannelBuilder<?> delegate) {
        NettyChannelBuilder channel =
                (NettyChannelBuilder) field(field(delegate, "clientTransportFactoryBuilder"), "this$0");
        channel.withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS);
        if (Epoll.isAvailable()) {
            channel.withOption(ChannelOption.SO_KEEPALIVE, true)
                    .withOption(EpollChannelOption.TCP_KEEPIDLE, IDLE_SECONDS)
                    .withOption(EpollChannelOption.TCP_KEEPINTVL, 1)
                    .withOption(EpollChannelOption.TCP_USER_TIMEOUT, TIMEOUT_MILLIS);
        } else {
            channel.keepAliveTime(CLIENT_PING_SECONDS, TimeUnit.SECONDS)
                    .keepAliveTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Ratis has no settings for its sockets, and the delegate has none either. Only private fields lead from it to the builder. */
    private static Object field(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Ratis builds its channels differently", e);
        }
    }
}
