package io.muster.gateway.connection;

import io.muster.gateway.channel.HostNames;
import io.muster.gateway.channel.NettyTransport;
import io.muster.gateway.frame.FrameLimits;
import io.muster.gateway.frame.KafkaFrameDecoder;
import io.muster.gateway.frame.ReplyMemory;
import io.muster.gateway.proxy.BrokerConnector;
import io.muster.gateway.tls.UpstreamTls;
import io.netty.channel.EventLoop;
import java.util.Optional;

/** How connections to upstream's brokers are made. */
public record BrokerConnectors(
        NettyTransport transport, HostNames names, Optional<UpstreamTls> tls, ReplyMemory replies) {
    /** A bare token of an authentication may be empty. */
    private static final int MIN_BYTES = 0;

    /** Half the range of an int. Upstream is trusted to send no more than was requested. */
    private static final int MAX_BYTES = Integer.MAX_VALUE / 2;

    /** For a client that has a certificate of its own. */
    BrokerConnectors with(UpstreamTls own) {
        return new BrokerConnectors(transport, names, Optional.of(own), replies);
    }

    public BrokerConnector on(EventLoop loop) {
        return new BrokerConnector(loop, transport.clientType(), names, tls, channel -> {
            NettyTransport.sizeBuffers(channel.config());
            return new KafkaFrameDecoder(FrameLimits.of(MIN_BYTES, MAX_BYTES), replies.of(loop));
        });
    }
}
