package io.muster.runtime;

import java.util.List;
import java.util.Optional;

/**
 * The identity that a cluster gets when it is created. Editing the configuration does not change it.
 *
 * @param clusterName the configured name
 * @param incarnation a random id that distinguishes clusters with the same name; shard 0's is the cluster's. Empty in a configured
 *     identity
 * @param shards number of shards, 1 or more
 * @param nodeIds the ids of all nodes, sorted
 */
public record ClusterIdentity(String clusterName, String incarnation, int shards, List<String> nodeIds) {
    public ClusterIdentity {
        nodeIds = nodeIds.stream().sorted().toList();
    }

    /** The same with this incarnation. */
    public ClusterIdentity of(String next) {
        return new ClusterIdentity(clusterName, next, shards, nodeIds);
    }

    /**
     * Describes how another identity differs, as the end of a sentence; empty if it does not. Incarnations are compared only if both
     * are known.
     */
    public Optional<String> differenceTo(ClusterIdentity other) {
        if (!clusterName.equals(other.clusterName)) {
            return difference("cluster.name", clusterName, other.clusterName);
        }
        if (shards != other.shards) {
            return difference("cluster.shards", shards, other.shards);
        }
        if (!nodeIds.equals(other.nodeIds)) {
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
