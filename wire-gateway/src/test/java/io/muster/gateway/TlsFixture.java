package io.muster.gateway;

import io.muster.gateway.config.TlsConfig;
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
public final class TlsFixture {
    public final TlsConfig.Pem files;
    private final X509Bundle authority = new CertificateBuilder()
            .subject("CN=authority")
            .setIsCertificateAuthority(true)
            .buildSelfSigned();

    public TlsFixture(Path directory) throws Exception {
        files = new TlsConfig.Pem(directory.resolve("gateway.crt"), directory.resolve("gateway.key"));
        install(issue("CN=first"));
    }

    public X509Bundle issue(String subject) throws Exception {
        return new CertificateBuilder().subject(subject).buildIssuedBy(authority);
    }

    public X509Bundle issueExpired() throws Exception {
        return new CertificateBuilder()
                .subject("CN=expired")
                .notBefore(Instant.EPOCH)
                .notAfter(Instant.EPOCH.plusSeconds(1))
                .buildIssuedBy(authority);
    }

    public X509Bundle issueFor(Duration lifetime) throws Exception {
        Instant start = Instant.now().minus(Duration.ofDays(1));
        return new CertificateBuilder()
                .subject("CN=expiring")
                .notBefore(start)
                .notAfter(start.plus(lifetime))
                .buildIssuedBy(authority);
    }

    public void install(X509Bundle bundle) throws IOException {
        Files.writeString(files.certificateFile(), bundle.getCertificatePEM());
        Files.writeString(files.keyFile(), bundle.getPrivateKeyPEM());
    }

    public TlsConfig config() {
        return config(files, Optional.empty(), Duration.ofMinutes(1));
    }

    public static TlsConfig config(TlsConfig.KeyFiles key, Optional<Path> passwordFile, Duration handshakeTimeout) {
        return new TlsConfig(key, passwordFile, Optional.empty(), handshakeTimeout, Duration.ofMillis(50));
    }

    /** A connection that trusts the authority only and resumes no session. Its handshake has not begun. */
    public SSLSocket connect(int port) throws Exception {
        return (SSLSocket) clientContext().getSocketFactory().createSocket("127.0.0.1", port);
    }

    public SSLContext clientContext() throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, authority.toTrustManagerFactory().getTrustManagers(), null);
        return context;
    }
}
