package io.muster.raft;

import io.muster.backup.BackupException;
import io.muster.backup.BackupOrigin;
import io.muster.backup.BackupWriter;
import io.muster.cluster.ClusterIdentity;
import io.muster.codec.StoredRecords;
import io.muster.raft.config.RaftConfig;
import io.muster.storage.RocksShardStore;
import io.muster.storage.ShardStore;
import io.muster.support.FileTrees;
import io.muster.support.MusterVersion;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Takes a backup from this node's stores, whether it leads the shards or follows. */
record NodeBackup(RatisNode raft, RaftConfig config) {
    private static final long CATCH_UP_SECONDS = 5;

    /** Holds checkpoints of the stores, which do not change while the node runs. They consist of hard links. */
    Path copies() {
        return config.self().directory().resolve("backup-in-progress");
    }

    void write(boolean allowStale, OutputStream target) throws IOException {
        String nodeId = config.self().id();
        int shards = config.cluster().shards();
        for (int shard = 0; shard < shards && !allowStale; shard++) {
            if (!raft.catchUp(shard)
                    .completeOnTimeout(false, CATCH_UP_SECONDS, TimeUnit.SECONDS)
                    .join()) {
                throw new BackupException("node " + nodeId + " is not in step with a leader of shard " + shard
                        + "; --allow-stale takes what the node has");
            }
        }
        Instant now = Instant.now();
        List<ShardStore> stores = new ArrayList<>();
        FileTrees.delete(copies());
        try {
            for (int shard = 0; shard < shards; shard++) {
                Path copy = Files.createDirectories(copies()).resolve(Integer.toString(shard));
                raft.store(shard).checkpoint(copy);
                stores.add(RocksShardStore.open(copy));
                target.flush();
            }
            ClusterIdentity cluster = StoredRecords.identity(stores.get(0))
                    .orElseThrow(() -> new BackupException(
                            "node " + nodeId + " holds nothing yet: its cluster has never had a leader"));
            BackupOrigin origin = new BackupOrigin(
                    cluster.clusterName(), cluster.incarnation(), nodeId, MusterVersion.current(), now);
            BackupWriter.write(origin, stores, target);
        } finally {
            try {
                stores.forEach(ShardStore::close);
            } finally {
                FileTrees.delete(copies());
            }
        }
    }
}
