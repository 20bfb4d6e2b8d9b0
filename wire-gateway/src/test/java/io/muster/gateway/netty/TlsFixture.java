package io.muster.gateway.netty;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** A certificate authority, and a gateway's PEM files from it. */
final class TlsFixture {
    final TlsConfig.Pem files;
    private final X509Bundle authority = new CertificateBuilder()
            .subject("CN=authority")
            .setIsCertificateAuthority(true)
            .buildSelfSigned();

    TlsFixture(Path directory) throws Exception {
        files = new TlsConfig.Pem(directory.resolve("gateway.crt"), directory.resolve("gateway.key"));
        install(issue("CN=first"));
    }

    X509Bundle issue(String subject) throws Exception {
        return new CertificateBuilder().subject(subject).buildIssuedBy(authority);
    }

    X509Bundle issueExpired() throws Exception {
        return new CertificateBuilder()
                .subject("CN=expired")
                .notBefore(Instant.EPOCH)
                .notAfter(Instant.EPOCH.plusSeconds(1))
                .buildIssuedBy(authority);
    }

    void install(X509Bundle bundle) throws IOException {
        Files.writeString(files.certificateFile(), bundle.getCertificatePEM());
        Files.writeString(files.keyFile(), bundle.getPrivateKeyPEM());
    }

    TlsConfig config() {
        return config(files, Optional.empty(), Duration.ofMinutes(1));
    }

    static TlsConfig config(TlsConfig.KeyFiles key, Optional<Path> passwordFile, Duration handshakeTimeout) {
        return new TlsConfig(key, passwordFile, Optional.empty(), handshakeTimeout, Duration.ofMillis(50));
    }

    /** A connection that trusts the authority only and resumes no session. Its handshake has not begun. */
    SSLSocket connect(int port) throws Exception {
        return (SSLSocket) clientContext().getSocketFactory().createSocket("127.0.0.1", port);
    }

    SSLContext clientContext() throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, authority.toTrustManagerFactory().getTrustManagers(), null);
        return context;
    }
}
