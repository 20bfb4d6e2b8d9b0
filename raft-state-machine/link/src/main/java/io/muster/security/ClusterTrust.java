package io.muster.security;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Adds a rule to the JDK's checks of signature, dates and host name: a server must have the role of a node. */
final class ClusterTrust extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager standard;
    private final @Nullable RefusedPeerLog refusals;

    /** @param logsRefusals true in servers, where gRPC retries failed handshakes silently; a command prints its own error */
    ClusterTrust(X509ExtendedTrustManager standard, boolean logsRefusals) {
        this.standard = standard;
        this.refusals = logsRefusals ? new RefusedPeerLog("a certificate is refused") : null;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain[0], () -> standard.checkClientTrusted(chain, type));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain[0], () -> standard.checkClientTrusted(chain, type, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain[0], () -> standard.checkClientTrusted(chain, type, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain[0], () -> standard.checkServerTrusted(requireNode(chain), type));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain[0], () -> standard.checkServerTrusted(requireNode(chain), type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain[0], () -> standard.checkServerTrusted(requireNode(chain), type, engine));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return standard.getAcceptedIssuers();
    }

    private static X509Certificate[] requireNode(X509Certificate[] chain) throws CertificateException {
        if (!ClusterRole.of(chain[0].getSubjectX500Principal()).equals(Optional.of(ClusterRole.NODE))) {
            throw new CertificateException("the server's certificate does not have the role node");
        }
        return chain;
    }

    private void check(X509Certificate certificate, Verification verification) throws CertificateException {
        try {
            verification.run();
        } catch (CertificateException e) {
            if (refusals != null) {
                refusals.add(certificate.getSubjectX500Principal().getName(), String.valueOf(e.getMessage()));
            }
            throw e;
        }
    }

    private interface Verification {
        void run() throws CertificateException;
    }
}
