package io.muster.gateway.coordinator;

import io.muster.cluster.ClusterIdentity;
import io.muster.cluster.NodeDirectory;
import io.muster.security.ClusterCredentials;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a gateway reaches the nodes.
 *
 * @param cluster as this gateway is configured; without an incarnation
 * @param gatewayId unique over the life of this process
 * @param nodes where to find the cluster; its own directory of nodes takes over once it has one
 * @param failoverTimeout how long a command waits for its shard to have a leader, before it is answered without
 * @param requestTimeout how long a sent command waits for its answer
 * @param credentials what proves the gateway to the nodes; null if the cluster has none
 */
public record CoordinatorClientConfig(
        ClusterIdentity cluster,
        String gatewayId,
        List<NodeAddress> nodes,
        Duration failoverTimeout,
        Duration requestTimeout,
        @Nullable ClusterCredentials credentials) {
    public CoordinatorClientConfig {
        nodes = List.copyOf(nodes);
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("no coordinator node is given");
        }
    }

    /** Where a node serves gateways. */
    public record NodeAddress(String nodeId, String host, int port) {
        /** The nodes of a directory that can be called. */
        public static List<NodeAddress> of(NodeDirectory directory) {
            return directory.callable().stream()
                    .map(node -> new NodeAddress(node.id(), node.rpcHost(), node.rpcPort()))
                    .toList();
        }
    }
}
