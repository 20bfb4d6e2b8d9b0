package io.muster.bench.servers;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * A self-signed certificate for the servers that speak TLS.
 *
 * @param keyStore the key and then the certificate, as a broker reads them
 */
record ServerKeys(Path certificate, Path key, Path keyStore) {
    static ServerKeys create() {
        try {
            X509Bundle own = new CertificateBuilder()
                    .subject("CN=benchmark")
                    .addSanIpAddress(BareRelay.HOST)
                    .setIsCertificateAuthority(true)
                    .buildSelfSigned();
            Path directory = Files.createDirectories(
                    Path.of("target", "benchmark", "tls").toAbsolutePath());
            return new ServerKeys(
                    Files.writeString(directory.resolve("server.crt"), own.getCertificatePEM()),
                    Files.writeString(directory.resolve("server.key"), own.getPrivateKeyPEM()),
                    Files.writeString(
                            directory.resolve("server.pem"), own.getPrivateKeyPEM() + own.getCertificatePEM()));
        } catch (Exception e) {
            throw new IllegalStateException("no certificate could be made", e);
        }
    }

    /** Kafka's properties for a client that trusts the certificate. */
    Map<String, Object> clientConfig() {
        return Map.of(
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                certificate.toString());
    }
}
