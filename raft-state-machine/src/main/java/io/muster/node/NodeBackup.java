package io.muster.node;

import io.muster.backup.BackupException;
import io.muster.backup.BackupOrigin;
import io.muster.backup.BackupWriter;
import io.muster.cluster.ClusterIdentity;
import io.muster.codec.StoredRecords;
import io.muster.raft.RatisNode;
import io.muster.raft.StoreCopies;
import io.muster.support.MusterVersion;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** Takes a backup from this node's stores, whether it leads the shards or follows. */
record NodeBackup(String nodeId, int shards, RatisNode raft) {
    private static final long CATCH_UP_SECONDS = 5;

    /** See {@link LocalNode#backup}. */
    void write(boolean allowStale, OutputStream target) throws IOException {
        for (int shard = 0; shard < shards && !allowStale; shard++) {
            if (!raft.catchUp(shard)
                    .completeOnTimeout(false, CATCH_UP_SECONDS, TimeUnit.SECONDS)
                    .join()) {
                throw new BackupException("node " + nodeId + " is not in step with a leader of shard " + shard
                        + "; --allow-stale takes what the node has");
            }
        }
        Instant now = Instant.now();
        try (StoreCopies copies = raft.copyStores()) {
            for (int shard = 0; shard < shards; shard++) {
                copies.addShard();
                target.flush();
            }
            ClusterIdentity cluster = StoredRecords.identity(copies.stores().get(0))
                    .orElseThrow(() -> new BackupException(
                            "node " + nodeId + " holds nothing yet: its cluster has never had a leader"));
            BackupOrigin origin = new BackupOrigin(
                    cluster.clusterName(), cluster.incarnation(), nodeId, MusterVersion.current(), now);
            BackupWriter.write(origin, copies.stores(), target);
        }
    }
}
