package io.muster.cluster;

import java.util.List;
import java.util.Optional;

/**
 * The identity that a cluster gets when it is created. Editing the configuration does not change it.
 *
 * @param clusterName the configured name
 * @param incarnation a random id that distinguishes clusters with the same name; shard 0's is the cluster's. Empty in a configured
 *     identity
 * @param shards number of shards, 1 or more
 * @param nodeIds the ids of the founding nodes, sorted; empty where the {@link NodeDirectory} has replaced them
 */
public record ClusterIdentity(String clusterName, String incarnation, int shards, List<String> nodeIds) {
    public ClusterIdentity {
        nodeIds = nodeIds.stream().sorted().toList();
    }

    /** The same with this incarnation. */
    public ClusterIdentity of(String next) {
        return new ClusterIdentity(clusterName, next, shards, nodeIds);
    }

    /** The same, but without node ids once the directory is stored: the files of a changed cluster need not agree. */
    public ClusterIdentity under(NodeDirectory nodes) {
        return nodes.isStored() ? new ClusterIdentity(clusterName, incarnation, shards, List.of()) : this;
    }

    /**
     * Describes how another identity differs, as the end of a sentence; empty if it does not. Incarnations and node ids are compared
     * only if both are known.
     */
    public Optional<String> differenceTo(ClusterIdentity other) {
        if (!clusterName.equals(other.clusterName)) {
            return difference("cluster.name", clusterName, other.clusterName);
        }
        if (shards != other.shards) {
            return difference("cluster.shards", shards, other.shards);
        }
        if (!nodeIds.isEmpty() && !other.nodeIds.isEmpty() && !nodeIds.equals(other.nodeIds)) {
            return difference("the ids under nodes", nodeIds, other.nodeIds);
        }
        boolean known = !incarnation.isEmpty() && !other.incarnation.isEmpty();
        return known && !incarnation.equals(other.incarnation)
                ? difference("the incarnation of cluster " + clusterName, incarnation, other.incarnation)
                : Optional.empty();
    }

    private static Optional<String> difference(String what, Object here, Object there) {
        return Optional.of(what + " is " + here + " and not " + there);
    }
}
