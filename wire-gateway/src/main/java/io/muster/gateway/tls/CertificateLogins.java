package io.muster.gateway.tls;

import io.muster.gateway.channel.CloseReason;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.security.Validity;
import io.muster.support.DaemonThreads;
import io.netty.channel.Channel;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import javax.security.auth.x500.X500Principal;

/** Accepts the clients whose certificates have upstream credentials, for as long as these stay the same. Thread-safe. */
final class CertificateLogins implements AutoCloseable {
    private final CredentialsDirectory directory;
    private final Map<Channel, Identity> connections = new ConcurrentHashMap<>();
    private final ExecutorService hashing =
            DaemonThreads.pool("gateway-scram", Runtime.getRuntime().availableProcessors());

    private record Identity(X500Principal subject, Credentials credentials) {}

    CertificateLogins(Path directory, UpstreamConfig upstream) {
        this.directory = new CredentialsDirectory(directory, upstream);
        this.directory.reload();
    }

    Optional<Validity> validity() {
        return directory.validity();
    }

    /** The login for a client that has shown its certificate; empty if there is none, and then the channel is closed. */
    Optional<UpstreamLogin> loginFor(Channel channel, X500Principal subject) {
        Optional<Credentials> credentials = directory.of(subject);
        if (credentials.isEmpty()) {
            refuse(channel, subject, "its certificate has no credentials");
            return Optional.empty();
        }
        connections.put(channel, new Identity(subject, credentials.get()));
        var _ = channel.closeFuture().addListener(closed -> connections.remove(channel));
        return Optional.of(
                switch (credentials.get()) {
                    case ScramCredentials scram ->
                        new ScramLogin(scram, channel.eventLoop(), hashing, reason -> refuse(channel, subject, reason));
                    case ClientKeyStore store -> store.tls();
                });
    }

    /** A connection never changes its principal, so its cached permissions stay its own. */
    void reload() {
        directory.reload();
        connections.forEach((channel, identity) -> {
            if (!directory.of(identity.subject()).equals(Optional.of(identity.credentials()))) {
                refuse(channel, identity.subject(), "its credentials were changed or removed");
            }
        });
    }

    private static void refuse(Channel channel, X500Principal subject, String reason) {
        CloseReason.CERTIFICATE_REFUSED.close(channel, new GeneralSecurityException(subject.getName() + ": " + reason));
    }

    @Override
    public void close() {
        hashing.shutdown();
    }
}
