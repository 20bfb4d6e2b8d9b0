package io.muster.gateway.config;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refuses settings under which the brokers would take a client for somebody else (ADR 10). */
public final class IdentityRules {
    private static final Logger LOG = LoggerFactory.getLogger(IdentityRules.class);

    private IdentityRules() {}

    /** @throws IllegalArgumentException with one line that names the keys of the configuration file */
    public static void check(Optional<TlsConfig> tls, UpstreamConfig upstream) {
        if (upstream.usesSasl()) {
            return;
        }
        if (upstream.authenticatesByCertificate()
                && !upstream.shared().contains(UpstreamConfig.SharedRight.CERTIFICATE)) {
            throw new IllegalArgumentException(
                    "upstream.properties: with security.protocol SSL, every client would have the rights of Muster's"
                            + " certificate; use a SASL_SSL listener, or accept that with upstream.shareCertificate: true");
        }
        Optional<TlsConfig.ClientCertificates> clients = tls.flatMap(TlsConfig::clients);
        if (clients.flatMap(TlsConfig.ClientCertificates::credentialsDirectory).isPresent()) {
            throw new IllegalArgumentException("gateway.tls.credentialsDirectory needs a SASL listener upstream");
        }
        if (clients.isPresent() && !upstream.authenticatesByCertificate()) {
            throw new IllegalArgumentException("gateway.tls.clientCaFile needs a SASL listener upstream:"
                    + " the brokers would take every client for ANONYMOUS");
        }
    }

    /** Logs what is allowed but risky. */
    public static void warn(Optional<TlsConfig> tls, UpstreamConfig upstream) {
        if (upstream.authenticatesByCertificate()) {
            LOG.warn("every client of this gateway has the rights of Muster's certificate");
        }
        if (upstream.usesTls() && tls.isEmpty()) {
            LOG.warn("the brokers use TLS, but clients send their records and passwords to this gateway in clear");
        }
    }
}
