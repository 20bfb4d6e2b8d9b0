package io.muster.admin.call;

import io.muster.capacity.DiskReading;
import io.muster.capacity.ShardSizes;
import io.muster.cluster.NodeDirectory;
import io.muster.runtime.query.ClaimCounts;
import io.muster.runtime.query.GroupQueries;
import io.muster.runtime.query.ShardHealth;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Admin operations on this node. Thread-safe; every method may take seconds. */
public interface LocalNode {
    /** The shards as this node sees them, in order. */
    List<ShardState> shardStates();

    /** The ids of the nodes that have just answered this one, in a shard that it leads. */
    Set<String> liveFollowers();

    /** Whether each other node's Raft port has answered lately, by node id; lacks those where that has just changed. Returns at once. */
    default Map<String, Boolean> raftLinks() {
        return Map.of();
    }

    /** The latest reading of the disk; empty if it is not watched. Returns at once. */
    Optional<DiskReading> disk();

    /** Whether writes to the disk do not complete. Returns at once. */
    default boolean isDiskHung() {
        return false;
    }

    /** What keeps a shard from serving its groups. Returns at once, even if the shard's thread is stuck. */
    ShardHealth health(int shard);

    /** The size of a shard's files. */
    ShardSizes sizes(int shard);

    /**
     * Writes a backup file of all shards, and flushes the target whenever a slow step is done. One at a time.
     *
     * @param allowStale whether the backup may lack what a leader has acknowledged
     * @throws NotUpToDateException if the node is not up to date, before anything is written
     */
    void backup(boolean allowStale, OutputStream target) throws IOException;

    /** Answers for the shard's groups whenever this node leads it. Returns at once. */
    GroupQueries leader(int shard);

    /** Counts a shard's claims by status; empty if this node does not lead it. Returns at once. */
    CompletableFuture<Optional<ClaimCounts>> countClaims(int shard);

    /**
     * Digest of all that a shard's store holds of groups, hexadecimal; equal on nodes that applied the same. Reads the whole store: may
     * take minutes.
     */
    String storeDigest(int shard);

    /**
     * Moves the leadership of a shard that this node leads.
     *
     * @param toNodeId empty for any other node
     * @throws IOException if it did not move
     */
    void transferLeadership(int shard, String toNodeId) throws IOException;

    /**
     * Takes a snapshot of a shard here.
     *
     * @return its log index
     * @throws IOException if it could not be taken
     */
    long takeSnapshot(int shard) throws IOException;

    /** Proposes the directory's next version if this node leads shard 0; completes with whether it is known to be stored. Returns at once. */
    CompletableFuture<Boolean> proposeNodes(NodeDirectory next);

    /**
     * A shard on one node.
     *
     * @param role LEADER, FOLLOWER, CANDIDATE or LISTENER
     * @param leaderId empty if unknown
     * @param snapshotIndex log index of the newest snapshot, -1 if there is none
     * @param leaderChanges how many new leaders this node has seen since it started
     */
    record ShardState(
            int shard,
            String role,
            String leaderId,
            long term,
            long appliedIndex,
            long commitIndex,
            long snapshotIndex,
            int featureLevel,
            long leaderChanges) {}

    /** The message is one line for an operator. */
    final class NotUpToDateException extends IOException {
        public NotUpToDateException(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }
}
