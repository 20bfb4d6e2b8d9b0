package io.muster.gateway.tls;

import io.muster.gateway.channel.CloseReason;
import io.muster.gateway.channel.TlsLayer;
import io.muster.gateway.config.TlsConfig;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.security.Validity;
import io.muster.support.Scheduler;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.security.auth.x500.X500Principal;

/** Terminates the TLS of a gateway's clients, and reloads the files for it. Thread-safe. */
public final class ClientTls implements AutoCloseable {
    private final TlsConfig config;
    private final ServerCertificate certificate;
    private final Optional<CertificateLogins> logins;
    private final Scheduler reloads = new Scheduler("gateway-tls");

    /** @throws IllegalArgumentException if the files are unusable */
    public ClientTls(TlsConfig config, UpstreamConfig upstream) {
        this.config = config;
        this.certificate = new ServerCertificate(config);
        this.logins = config.credentialsDirectory().map(directory -> new CertificateLogins(directory, upstream));
        long millis = config.reloadInterval().toMillis();
        reloads.every(millis, certificate::reload);
        reloads.every(millis, () -> certificate.remindOfExpiry(Instant.now()));
        logins.ifPresent(each -> reloads.every(millis, each::reload));
    }

    /** @throws IllegalArgumentException if a gateway could not start with the files as they are now */
    public static void checkFiles(TlsConfig config) {
        var _ = new ServerCertificate(config);
    }

    /** Returns why clients' files cannot be used, one line each. A gateway starts all the same. */
    public static List<String> checkCredentials(TlsConfig config, UpstreamConfig upstream) {
        return config.credentialsDirectory().stream()
                .flatMap(directory -> new CredentialsDirectory(directory, upstream).read().stream())
                .toList();
    }

    /** Of the client's key store whose renewal is due first. */
    public Optional<Validity> clientValidity() {
        return logins.flatMap(CertificateLogins::validity);
    }

    public Validity validity() {
        return certificate.validity();
    }

    /**
     * Awaits the handshake of a new connection, and closes the connection if it fails.
     *
     * @param serve adds the handlers for requests; runs on the channel's event loop before the first byte is decrypted
     */
    public void accept(Channel channel, Consumer<Optional<UpstreamLogin>> serve) {
        SslHandler tls = certificate.context().newHandler(channel.alloc());
        tls.setHandshakeTimeoutMillis(config.handshakeTimeout().toMillis());
        readServerName(tls.engine());
        TlsLayer.addTo(channel, tls);
        channel.pipeline()
                .addLast(
                        new HandshakeEnd(() -> onHandshake(channel, tls.engine().getSession(), serve)));
    }

    /** Without a matcher, the JDK resumes a session under another host name and keeps the old one, which would choose the wrong broker. */
    private static void readServerName(SSLEngine engine) {
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setSNIMatchers(List.of(SNIHostName.createSNIMatcher(".*")));
        engine.setSSLParameters(parameters);
    }

    private void onHandshake(Channel channel, SSLSession session, Consumer<Optional<UpstreamLogin>> serve) {
        Optional<UpstreamLogin> login = logins.flatMap(each -> each.loginFor(channel, subjectOf(session)));
        if (logins.isEmpty() || login.isPresent()) {
            serve.accept(login);
        }
    }

    private static X500Principal subjectOf(SSLSession session) {
        try {
            return (X500Principal) session.getPeerPrincipal();
        } catch (SSLPeerUnverifiedException e) {
            throw new IllegalStateException("the handshake did not require a certificate", e);
        }
    }

    @Override
    public void close() {
        reloads.shutdown();
        logins.ifPresent(CertificateLogins::close);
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
                noteFailure(context.channel(), handshake.cause());
            } else if (context.channel().isActive()
                    && context.channel().parent().isOpen()) {
                succeeded.run();
                context.pipeline().remove(this);
            } else {
                // The port was closed during the handshake, so nobody would drain this connection.
                CloseReason.GATEWAY_STOPPING.close(context.channel());
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            noteFailure(context.channel(), cause);
            var _ = context.close();
        }

        /** Netty's text about a plain client may quote its bytes. */
        private static void noteFailure(Channel channel, Throwable cause) {
            CloseReason.TLS_HANDSHAKE_FAILED.note(
                    channel,
                    cause instanceof NotSslRecordException ? new SSLException("the client does not speak TLS") : cause);
        }
    }
}
