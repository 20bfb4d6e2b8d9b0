package io.muster.session;

import io.muster.cluster.ClusterIdentity;
import io.muster.cluster.KnownNodes;
import io.muster.cluster.NodeDirectory;
import java.util.function.Supplier;

/**
 * Which node of which cluster this is.
 *
 * @param configured what the configuration says of the cluster; without an incarnation
 * @param incarnation the incarnation that this node knows of; gives an empty text until it knows any
 * @param empty whether the node's data directory held nothing when it started
 * @param nodes the cluster's nodes
 */
public record NodeIdentity(
        String nodeId, ClusterIdentity configured, Supplier<String> incarnation, boolean empty, KnownNodes nodes) {
    /** A node that knows no directory of nodes. */
    public NodeIdentity(String nodeId, ClusterIdentity configured, Supplier<String> incarnation, boolean empty) {
        this(nodeId, configured, incarnation, empty, KnownNodes.of(NodeDirectory.NONE));
    }

    public String clusterName() {
        return configured.clusterName();
    }

    /** What this node knows of the cluster by now. */
    public ClusterIdentity cluster() {
        return configured.of(incarnation.get()).under(nodes.current());
    }
}
