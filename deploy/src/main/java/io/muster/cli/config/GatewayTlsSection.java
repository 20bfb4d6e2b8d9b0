package io.muster.cli.config;

import io.muster.gateway.kafka.AddressScheme;
import io.muster.gateway.netty.IdentityRules;
import io.muster.gateway.netty.TlsConfig;
import io.muster.gateway.upstream.UpstreamTls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Reads {@code gateway.tls}, and tries the files that it names. */
final class GatewayTlsSection {
    private GatewayTlsSection() {}

    static Optional<TlsConfig> read(ConfigSection gateway) throws ConfigException {
        String host = gateway.string("advertisedHost", "");
        // Java clients send no name that lacks a dot.
        if (new AddressScheme(host, 0).sharesPort() && !(gateway.has("tls") && host.contains("."))) {
            throw new ConfigException("gateway.advertisedHost with {id} needs a domain, and gateway.tls");
        }
        if (!gateway.has("tls")) {
            return Optional.empty();
        }
        ConfigSection section = gateway.section("tls");
        TlsConfig tls = new TlsConfig(
                key(section),
                path(section, "passwordFile"),
                clients(section),
                Duration.ofMillis(section.millis("handshakeTimeout", "10s", "1s", "10m")),
                Duration.ofMillis(section.millis("reloadInterval", "10s", "1s", "1d")));
        section.requireNothingElse();
        try {
            tls.checkFiles();
        } catch (IllegalArgumentException e) {
            throw new ConfigException("gateway.tls: " + e.getMessage());
        }
        return Optional.of(tls);
    }

    /** Tries the TLS properties for the brokers, and checks that both sides of the gateway fit together. */
    static void checkAgainstUpstream(MusterConfig config) throws ConfigException {
        try {
            IdentityRules.check(config.gateway().tls(), config.upstreamConfig());
            UpstreamTls.of(config.upstreamConfig()).ifPresent(UpstreamTls::close);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(String.valueOf(e.getMessage()));
        }
    }

    private static TlsConfig.KeyFiles key(ConfigSection section) throws ConfigException {
        boolean pem = section.has("certificateFile") || section.has("keyFile");
        if (pem == section.has("keyStoreFile")) {
            throw new ConfigException("gateway.tls needs either certificateFile and keyFile, or keyStoreFile");
        }
        return pem
                ? new TlsConfig.Pem(Path.of(section.string("certificateFile")), Path.of(section.string("keyFile")))
                : new TlsConfig.Pkcs12(Path.of(section.string("keyStoreFile")));
    }

    private static Optional<TlsConfig.ClientCertificates> clients(ConfigSection section) throws ConfigException {
        Optional<Path> credentials = path(section, "credentialsDirectory");
        if (credentials.isPresent() && !Files.isDirectory(credentials.get())) {
            throw new ConfigException("gateway.tls.credentialsDirectory: there is no directory " + credentials.get());
        }
        return credentials.isPresent() || section.has("clientCaFile")
                ? Optional.of(new TlsConfig.ClientCertificates(Path.of(section.string("clientCaFile")), credentials))
                : Optional.empty();
    }

    private static Optional<Path> path(ConfigSection section, String key) throws ConfigException {
        return section.has(key) ? Optional.of(Path.of(section.string(key))) : Optional.empty();
    }
}
