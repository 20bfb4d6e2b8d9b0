package io.muster.server.config;

import io.muster.admin.health.SamplerConfig;
import io.muster.capacity.DiskLimits;
import io.muster.cluster.ClusterIdentity;
import io.muster.core.value.CoordinatorConfig;
import io.muster.gateway.config.BrokerWatchConfig;
import io.muster.gateway.config.GatewayConfig;
import io.muster.gateway.config.Kerberos;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.config.UpstreamConfig.SharedRight;
import io.muster.node.data.DataFormat;
import io.muster.node.data.MembershipConfig;
import io.muster.node.data.StartException;
import io.muster.raft.config.RaftConfig;
import io.muster.raft.config.RaftMember;
import io.muster.security.ClusterCredentials;
import io.muster.server.config.yaml.InvalidConfigException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The configuration of one node, checked. docs/configuration.md documents every key with its unit, default and range. */
public record MusterConfig(
        ConfiguredCluster cluster,
        OwnNode node,
        GatewayConfig gateway,
        Upstream upstream,
        CoordinatorConfig coordinator,
        RaftConfig.Timing raft,
        MonitoringConfig monitoring,
        SamplerConfig health,
        DiskLimits disk) {
    /**
     * What all processes of the cluster have to agree on.
     *
     * @param takeOverClaims whether claims of another cluster of the same name are taken away from it
     * @param credentials this process's certificate or the shared secret; null only if all addresses are loopback addresses
     * @param nodes all nodes of the cluster, this one included if it is a coordinator
     * @param sharedSettings the keys that should be equal on all nodes, with the values in force; {@code muster doctor} compares them
     */
    public record ConfiguredCluster(
            String name,
            int shards,
            boolean takeOverClaims,
            @Nullable ClusterCredentials credentials,
            List<ConfiguredNode> nodes,
            Map<String, String> sharedSettings) {
        public ConfiguredCluster {
            nodes = List.copyOf(nodes);
            sharedSettings = Map.copyOf(sharedSettings);
        }

        ConfiguredCluster sharing(Map<String, String> settings) {
            return new ConfiguredCluster(name, shards, takeOverClaims, credentials, nodes, settings);
        }

        /** The configured identity of the cluster, without an incarnation. */
        public ClusterIdentity identity() {
            return new ClusterIdentity(
                    name, "", shards, nodes.stream().map(ConfiguredNode::id).toList());
        }
    }

    /**
     * This process.
     *
     * @param dataDirectory exists
     * @param listenHost the address that a coordinator binds; empty to use the one listed under {@code nodes}
     */
    public record OwnNode(String id, Set<Role> roles, Path dataDirectory, String listenHost) {
        public OwnNode {
            roles = Set.copyOf(roles);
        }

        public boolean has(Role role) {
            return roles.contains(role);
        }
    }

    /** What a process does. */
    public enum Role {
        COORDINATOR,
        GATEWAY
    }

    /** A node of the cluster: where its Raft server and its services listen. */
    public record ConfiguredNode(String id, Address raft, Address rpc) {}

    /** @param port 1 to 65535 */
    public record Address(String host, int port) {
        static final int MAX_PORT = 65_535;

        /**
         * Reads {@code host:port}.
         *
         * @param name the name of the setting, for the error message
         * @throws InvalidConfigException if the text is not a valid address
         */
        public static Address parse(String name, String text) throws InvalidConfigException {
            int colon = text.lastIndexOf(':');
            String digits = text.substring(colon + 1);
            int port = digits.matches("\\d{1,5}") ? Integer.parseInt(digits) : 0;
            if (colon < 1 || port < 1 || port > MAX_PORT) {
                throw new InvalidConfigException(name + " must be host:port, but is '" + text + "'");
            }
            return new Address(text.substring(0, colon), port);
        }

        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    /**
     * @param bootstrapServers {@code host:port} of some brokers
     * @param properties Kafka client properties of Muster's own principal
     * @param claimConnections the most connections per broker on which new groups are claimed
     */
    public record Upstream(
            List<String> bootstrapServers,
            Map<String, String> properties,
            Set<SharedRight> shared,
            int topicPollMillis,
            int brokerRetentionMillis,
            int claimConnections) {
        public Upstream {
            bootstrapServers = List.copyOf(bootstrapServers);
            properties = Map.copyOf(properties);
            shared = Set.copyOf(shared);
        }

        /** Leaves out the properties, which hold passwords. */
        @Override
        public String toString() {
            return "Upstream" + bootstrapServers;
        }
    }

    /** The address that a coordinator binds for an address listed under {@code nodes}. */
    public InetSocketAddress bound(Address address) {
        return new InetSocketAddress(node.listenHost().isEmpty() ? address.host() : node.listenHost(), address.port());
    }

    /** This process's entry among the cluster's nodes; only of a coordinator. */
    public ConfiguredNode self() {
        return cluster.nodes().stream()
                .filter(each -> each.id().equals(node.id()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("node " + node.id() + " is not in the list of nodes"));
    }

    /** What has to match the data directory; only of a coordinator. */
    public MembershipConfig membership() {
        return new MembershipConfig(
                node.id(),
                node.dataDirectory(),
                cluster.identity(),
                cluster.nodes().stream()
                        .map(each -> new RaftMember(
                                each.id(), each.raft().toString(), each.rpc().toString()))
                        .toList());
    }

    /**
     * Recognises the format of the data directory, and writes nothing.
     *
     * @throws StartException if this node must not write there
     */
    public boolean needsMigration() throws StartException {
        if (node.has(Role.COORDINATOR)) {
            return new DataFormat(membership()).needsMigration();
        }
        var _ = DataFormat.isRecorded(node.dataDirectory());
        return false;
    }

    /** Why Kerberos clients cannot log in through this process's gateway, if the configuration shows it. */
    public Optional<String> kerberosObstacle() {
        return node.has(Role.GATEWAY)
                ? Kerberos.obstacle(upstreamConfig(), gateway.location().host())
                : Optional.empty();
    }

    /** How this process reaches the brokers; only if it has bootstrap servers, as every gateway does. */
    public UpstreamConfig upstreamConfig() {
        BrokerWatchConfig watch = new BrokerWatchConfig(
                BrokerWatchConfig.DEFAULT.period(),
                Duration.ofMillis(upstream.brokerRetentionMillis()),
                Optional.of(node.dataDirectory().resolve("brokers.properties")));
        return new UpstreamConfig(
                upstream.bootstrapServers(), cluster.name(), upstream.properties(), upstream.shared(), watch);
    }
}
