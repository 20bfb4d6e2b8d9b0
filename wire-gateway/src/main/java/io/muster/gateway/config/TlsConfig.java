package io.muster.gateway.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * TLS between clients and a gateway. It names files and holds no secret.
 *
 * @param passwordFile holds the password of the key, if it has one
 * @param clients empty if clients show no certificate
 * @param reloadInterval how often the files are checked for changes
 */
public record TlsConfig(
        KeyFiles key,
        Optional<Path> passwordFile,
        Optional<ClientCertificates> clients,
        Duration handshakeTimeout,
        Duration reloadInterval) {
    /** Where the gateway's private key and certificate chain are. */
    public sealed interface KeyFiles {
        List<Path> all();
    }

    /** @param certificateFile the gateway's certificate, followed by any intermediate ones */
    public record Pem(Path certificateFile, Path keyFile) implements KeyFiles {
        @Override
        public List<Path> all() {
            return List.of(certificateFile, keyFile);
        }
    }

    /** A key store whose key has the store's password. */
    public record Pkcs12(Path keyStoreFile) implements KeyFiles {
        @Override
        public List<Path> all() {
            return List.of(keyStoreFile);
        }
    }

    /**
     * Mutual TLS.
     *
     * @param caFile the PEM certificates of the authorities that issue the clients' certificates
     * @param credentialsDirectory the upstream credentials of each certificate; if empty, clients authenticate by SASL themselves
     */
    public record ClientCertificates(Path caFile, Optional<Path> credentialsDirectory) {}

    public Optional<Path> credentialsDirectory() {
        return clients.flatMap(ClientCertificates::credentialsDirectory);
    }

    public List<Path> files() {
        List<Path> files = new ArrayList<>(key.all());
        passwordFile.ifPresent(files::add);
        clients.map(ClientCertificates::caFile).ifPresent(files::add);
        return files;
    }
}
