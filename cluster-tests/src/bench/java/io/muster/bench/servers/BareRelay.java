package io.muster.bench.servers;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;

/** The least that a proxy costs: it copies bytes between two sockets on one event loop, and knows nothing of Kafka. */
public final class BareRelay {
    static final String HOST = "127.0.0.1";
    static final String READY = "The relay listens";

    private BareRelay() {}

    /** @param args its own port, then the broker's */
    public static void main(String[] args) throws InterruptedException {
        int brokerPort = Integer.parseInt(args[1]);
        boolean epoll = Epoll.isAvailable();
        Channel listener = new ServerBootstrap()
                .group(new MultiThreadIoEventLoopGroup(
                        Runtime.getRuntime().availableProcessors(),
                        new DefaultThreadFactory(ProxyCpu.THREADS),
                        epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory()))
                .channel(epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.AUTO_READ, false)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel client) {
                        connect(client, brokerPort);
                    }
                })
                .bind(HOST, Integer.parseInt(args[0]))
                .sync()
                .channel();
        System.out.println(READY + " on " + listener.localAddress());
    }

    private static void connect(Channel client, int brokerPort) {
        ChannelFuture broker = new Bootstrap()
                .group(client.eventLoop())
                .channel(client.getClass())
                .option(ChannelOption.TCP_NODELAY, true)
                .handler(new CopyTo(client))
                .connect(HOST, brokerPort);
        client.pipeline().addLast(new CopyTo(broker.channel()));
        var _ = broker.addListener(connected -> {
            if (connected.isSuccess()) {
                client.config().setAutoRead(true);
            } else {
                closeWhenFlushed(client);
            }
        });
    }

    private static void closeWhenFlushed(Channel channel) {
        var _ = channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    /** Reads only while the other side takes what is read. */
    private static final class CopyTo extends ChannelInboundHandlerAdapter {
        private final Channel peer;

        CopyTo(Channel peer) {
            this.peer = peer;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            var _ = peer.write(bytes, peer.voidPromise());
            if (!peer.isWritable() && !peer.flush().isWritable()) {
                context.channel().config().setAutoRead(false);
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            peer.flush();
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            if (context.channel().isWritable()) {
                peer.config().setAutoRead(true);
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            closeWhenFlushed(peer);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            var _ = context.close();
        }
    }
}
