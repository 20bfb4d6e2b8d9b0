package io.muster.gateway.upstream;

import io.muster.gateway.kafka.BrokerAddress;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.flush.FlushConsolidationHandler;
import java.util.Optional;
import java.util.function.Function;

/**
 * Opens sockets to brokers on one event loop.
 *
 * @param tls empty if the brokers are reached in clear
 * @param framing prepares a new channel, and makes the handler that splits its bytes into frames
 */
public record BrokerConnector(
        EventLoop loop,
        Class<? extends SocketChannel> channelType,
        HostNames names,
        Optional<UpstreamTls> tls,
        Function<Channel, ChannelHandler> framing) {
    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;

    /** Requests that arrived in one read are sent together, this many at a time. */
    private static final int REQUESTS_PER_FLUSH = 64;

    /** @param responses receives the frames */
    ChannelFuture connect(BrokerAddress broker, ChannelHandler responses) {
        return new Bootstrap()
                .group(loop)
                .channel(channelType)
                .resolver(names)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                .handler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        tls.ifPresent(each -> each.secure(channel, broker));
                        channel.pipeline()
                                .addLast(
                                        new FlushConsolidationHandler(REQUESTS_PER_FLUSH, true),
                                        framing.apply(channel),
                                        responses);
                    }
                })
                .connect(broker.host(), broker.port());
    }
}
