package io.muster.gateway.tls;

import io.muster.security.Validity;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;

/** A gateway as its own TLS client. It trusts any certificate, so it must talk to nobody else. */
public final class LocalHandshake {
    private LocalHandshake() {}

    /** The context for connections to this process. */
    public static SSLContext clientContext() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM has no TLS", e);
        }
    }

    /**
     * Shakes hands in memory. The JDK loads a key with the wrong certificate without complaint, and that is what the files hold halfway
     * through a renewal.
     *
     * @throws CertificateException if clients would reject the server whomever they trust
     */
    static Validity verify(SslContext context) throws CertificateException {
        SSLEngine clientEngine = clientContext().createSSLEngine();
        clientEngine.setUseClientMode(true);
        SSLEngine serverEngine = context.newEngine(ByteBufAllocator.DEFAULT);
        serverEngine.setNeedClientAuth(false);
        try {
            exchange(
                    new EmbeddedChannel(new SslHandler(clientEngine)),
                    new EmbeddedChannel(new SslHandler(serverEngine)));
            X509Certificate shown = (X509Certificate) clientEngine.getSession().getPeerCertificates()[0];
            shown.checkValidity();
            return Validity.of(shown);
        } catch (DecoderException | SSLPeerUnverifiedException e) {
            throw new CertificateException("the key is missing or does not match the certificate", e);
        } catch (CertificateException e) {
            throw new CertificateException("the certificate is not valid now (" + e.getMessage() + ")", e);
        }
    }

    private static void exchange(EmbeddedChannel client, EmbeddedChannel server) {
        try {
            while (!client.outboundMessages().isEmpty()) {
                deliver(client, server);
                deliver(server, client);
            }
        } finally {
            client.finishAndReleaseAll();
            server.finishAndReleaseAll();
        }
    }

    private static void deliver(EmbeddedChannel from, EmbeddedChannel to) {
        while (!from.outboundMessages().isEmpty()) {
            to.writeInbound(from.<ByteBuf>readOutbound());
        }
    }
}
