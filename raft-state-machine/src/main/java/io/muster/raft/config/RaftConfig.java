package io.muster.raft.config;

import io.muster.capacity.MemoryPlan;
import io.muster.core.collection.SafeCopies;
import io.muster.security.ClusterCredentials;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.apache.ratis.protocol.RaftGroupId;
import org.jspecify.annotations.Nullable;

/**
 * How the Raft part of a node is set up.
 *
 * @param skippedEntries the entries that are not applied
 */
public record RaftConfig(
        Cluster cluster, Self self, Timing timing, Set<SkippedEntry> skippedEntries, MemoryPlan memory) {
    public RaftConfig {
        skippedEntries = SafeCopies.setOf(skippedEntries);
    }

    /** With the memory of this JVM. */
    public RaftConfig(Cluster cluster, Self self, Timing pace, Set<SkippedEntry> skippedEntries) {
        this(cluster, self, pace, skippedEntries, MemoryPlan.ofThisJvm(cluster.shards()));
    }

    /** The Raft group of a shard: the same on all nodes of a cluster, and another for each cluster name. */
    public static RaftGroupId groupId(String clusterName, int shard) {
        return RaftGroupId.valueOf(
                UUID.nameUUIDFromBytes(("muster/" + clusterName + "/" + shard).getBytes(StandardCharsets.UTF_8)));
    }

    /** The log entries after which a shard takes a snapshot: as configured, unless the heap cannot index that many. */
    public long snapshotThreshold() {
        return Math.min(timing.snapshotThreshold(), memory.logEntries());
    }

    /**
     * The cluster as it was created.
     *
     * @param name names the Raft groups: nodes of another name do not talk to each other
     * @param shards number of shards
     * @param credentials what proves a node to the others; null if everybody who reaches the port may speak to the Raft server
     * @param members as this node's file lists them; a stored directory of nodes overrides all but this node's own
     */
    public record Cluster(String name, int shards, @Nullable ClusterCredentials credentials, List<RaftMember> members) {
        public Cluster {
            members = List.copyOf(members);
        }

        public RaftMember member(String id) {
            return members.stream()
                    .filter(member -> member.id().equals(id))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("node " + id + " is not a member"));
        }
    }

    /**
     * This node.
     *
     * @param id the member that it is
     * @param directory for logs, stores and snapshots; must exist
     * @param listenHost the address that is bound; empty for that of this node's member
     */
    public record Self(String id, Path directory, String listenHost) {}

    /**
     * Timeouts, and what a node does to fail over faster.
     *
     * @param electionTimeoutMinMillis lower bound of the election timeout, milliseconds
     * @param electionTimeoutMaxMillis upper bound, milliseconds
     * @param fastFailover whether a leader whose process has died is replaced without waiting for the election timeout
     * @param spreadLeaders whether shards move away from a cut link, and each of several returns to its preferred node
     * @param warmUp whether the node runs a leader's code once after its start
     * @param snapshotThreshold log entries after which a snapshot is taken
     */
    public record Timing(
            int electionTimeoutMinMillis,
            int electionTimeoutMaxMillis,
            boolean fastFailover,
            boolean spreadLeaders,
            boolean warmUp,
            long snapshotThreshold) {}
}
