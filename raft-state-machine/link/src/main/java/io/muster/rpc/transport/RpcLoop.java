package io.muster.rpc.transport;

import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.muster.security.ClusterCredentials;
import io.muster.support.DaemonThreads;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one thread that reads and writes all gRPC connections of a server, or of a client. What runs on it must not block. */
public final class RpcLoop implements Executor, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RpcLoop.class);
    private static final long CLOSE_TIMEOUT_MILLIS = 1_000;

    private final EventLoopGroup thread;

    public RpcLoop(String name) {
        this.thread = new MultiThreadIoEventLoopGroup(1, DaemonThreads.named(name), NioIoHandler.newFactory());
    }

    /** A channel that is served by this thread, and whose answers come on it. */
    public NettyChannelBuilder channelTo(String host, int port, @Nullable ClusterCredentials credentials) {
        return RpcChannels.to(host, port, credentials)
                .eventLoopGroup(thread)
                .channelType(NioSocketChannel.class)
                .directExecutor();
    }

    public NettyServerBuilder serverAt(InetSocketAddress address, @Nullable ClusterCredentials credentials) {
        return NettyServerBuilder.forAddress(address, RpcCredentials.ofServer(credentials))
                .bossEventLoopGroup(thread)
                .workerEventLoopGroup(thread)
                .channelType(NioServerSocketChannel.class);
    }

    /** Queues a task. Does nothing once the loop is closed. */
    @Override
    public void execute(Runnable task) {
        try {
            thread.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("the connections are closed", e);
        }
    }

    @Override
    public void close() {
        thread.shutdownGracefully(0, CLOSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(CLOSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }
}
