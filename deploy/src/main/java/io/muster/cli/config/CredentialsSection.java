package io.muster.cli.config;

import io.muster.cli.config.MusterConfig.ConfiguredNode;
import io.muster.cli.config.MusterConfig.OwnNode;
import io.muster.security.ClusterCredentials;
import io.muster.security.ClusterRole;
import io.muster.security.ClusterTls;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The keys under {@code cluster} that protect the raft and rpc ports. */
final class CredentialsSection {
    private CredentialsSection() {}

    /** Returns null if none are configured, which is allowed on loopback addresses only. */
    static @Nullable ClusterCredentials read(ConfigSection cluster, OwnNode node, List<ConfiguredNode> nodes)
            throws ConfigException {
        boolean allowPlaintext = cluster.flag("allowPlaintext", false);
        boolean hasSecret = cluster.has("secretFile");
        if (cluster.has("tlsDirectory")) {
            if (hasSecret || allowPlaintext) {
                throw new ConfigException(
                        "cluster.tlsDirectory cannot be combined with cluster.secretFile or cluster.allowPlaintext");
            }
            return tls(Path.of(cluster.string("tlsDirectory")), node);
        }
        Optional<String> open = Loopback.firstOther(nodes, node.listenHost());
        if (open.isPresent() && !allowPlaintext) {
            throw new ConfigException("cluster.tlsDirectory is missing: other machines can reach " + open.get()
                    + ". Run muster certs, or set cluster.allowPlaintext and cluster.secretFile");
        }
        if (open.isPresent() && !hasSecret) {
            throw new ConfigException("cluster.secretFile is missing: nodes that other machines can reach, as at "
                    + open.get() + ", need a secret");
        }
        return hasSecret ? SecretFile.read("cluster.secretFile", Path.of(cluster.string("secretFile"))) : null;
    }

    private static ClusterTls tls(Path directory, OwnNode node) throws ConfigException {
        ClusterTls tls = TlsDirectory.read("cluster.tlsDirectory", directory);
        ClusterRole needed = node.has(MusterConfig.Role.COORDINATOR) ? ClusterRole.NODE : ClusterRole.GATEWAY;
        if (!tls.role().includes(needed)) {
            throw new ConfigException("cluster.tlsDirectory: this process needs the role " + needed
                    + ", but the certificate has the role " + tls.role());
        }
        return tls;
    }
}
