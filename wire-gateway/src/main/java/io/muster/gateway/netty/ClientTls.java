package io.muster.gateway.netty;

import io.muster.gateway.upstream.TlsLayer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Terminates the TLS of a gateway's clients, and reloads the files for it. Thread-safe. */
final class ClientTls implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClientTls.class);

    private final TlsConfig config;
    private final ServerCertificate certificate;
    private final ScheduledExecutorService reloads =
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("gateway-tls", true));

    /** @throws IllegalArgumentException if the files are unusable */
    ClientTls(TlsConfig config) {
        this.config = config;
        this.certificate = new ServerCertificate(config);
        repeat(certificate::reload);
    }

    private void repeat(Runnable reload) {
        long millis = config.reloadInterval().toMillis();
        var unused = reloads.scheduleWithFixedDelay(reload, millis, millis, TimeUnit.MILLISECONDS);
    }

    /**
     * Awaits the handshake of a new connection, and closes the connection if it fails.
     *
     * @param serve adds the handlers for requests; runs on the channel's event loop before the first byte is decrypted
     */
    void accept(Channel channel, Runnable serve) {
        SslHandler tls = certificate.context().newHandler(channel.alloc());
        tls.setHandshakeTimeoutMillis(config.handshakeTimeout().toMillis());
        TlsLayer.addTo(channel, tls);
        channel.pipeline().addLast(new HandshakeEnd(serve));
    }

    @Override
    public void close() {
        reloads.shutdown();
    }

    private static final class HandshakeEnd extends ChannelInboundHandlerAdapter {
        private final Runnable succeeded;

        HandshakeEnd(Runnable succeeded) {
            this.succeeded = succeeded;
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (!(event instanceof SslHandshakeCompletionEvent handshake)) {
                return;
            }
            if (!handshake.isSuccess()) {
                // A health check that only connects is no news. The text about a plain client may quote its bytes.
                Throwable cause = handshake.cause();
                LOG.atLevel(cause instanceof SSLException ? Level.INFO : Level.DEBUG)
                        .addKeyValue("client", context.channel().remoteAddress())
                        .addKeyValue("reason", cause instanceof NotSslRecordException ? "it does not speak TLS" : cause)
                        .log("a client's TLS handshake failed");
            } else if (context.channel().isActive()
                    && context.channel().parent().isOpen()) {
                succeeded.run();
                context.pipeline().remove(this);
            } else {
                // The port was closed during the handshake, so nobody would drain this connection.
                var unused = context.close();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            var unused = context.close();
        }
    }
}
