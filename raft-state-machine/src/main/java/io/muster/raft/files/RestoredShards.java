package io.muster.raft.files;

import io.muster.cluster.ClusterIdentity;
import io.muster.codec.RestoredRecords;
import io.muster.raft.config.RaftConfig;
import io.muster.storage.AppliedIndex;
import io.muster.storage.RocksShardStore;
import io.muster.storage.ShardStore;
import io.muster.storage.StoreBatch;
import io.muster.support.AtomicFile;
import io.muster.support.FileTrees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the shards of a node that has none. Each gets a snapshot and an empty log, as after a copy from a leader. All shards appear in the
 * node's directory by one rename, so a failure or a crash before that leaves a node that holds nothing.
 */
public final class RestoredShards implements AutoCloseable {
    private final Path nodeDirectory;
    private final Path staging;
    private final String clusterName;
    private final List<Shard> begun = new ArrayList<>();

    /** Fills the store of one shard. */
    public static final class Shard {
        private final ShardDirectories directories;
        private final AppliedIndex position;
        private final RestoredRecords records;
        private final ShardStore store;
        private final StoreLoader loader;

        private Shard(ShardDirectories directories, AppliedIndex position, RestoredRecords records) {
            this.directories = directories;
            this.position = position;
            this.records = records;
            this.store = RocksShardStore.open(directories.store());
            this.loader = new StoreLoader(store, position);
        }

        /** Adds what becomes of the old store's next entry. */
        public void add(byte[] key, byte[] value) {
            records.add(key, value, loader.batch(key.length + value.length));
        }

        /** For changes that come from no entry. */
        public StoreBatch batch() {
            return loader.batch(0);
        }

        /** Adds the new cluster's identity, and makes the store the shard's first snapshot, durably. */
        public void finish(ClusterIdentity identity, String freshId) throws IOException {
            records.finish(identity, freshId, batch());
            loader.flush();
            directories.join(position.term());
            directories.snapshots().take(store);
            store.close();
        }
    }

    /** Deletes what an interrupted restore has left. */
    public RestoredShards(Path nodeDirectory, String clusterName) throws IOException {
        this.nodeDirectory = nodeDirectory;
        this.staging = nodeDirectory.resolve("restore-in-progress");
        this.clusterName = clusterName;
        FileTrees.delete(staging);
    }

    /** @param backedUp the shard's position in the backup. The new log begins in a later term, so no group's token recurs */
    public Shard begin(int shard, AppliedIndex backedUp, RestoredRecords records) {
        AppliedIndex position = new AppliedIndex(backedUp.term() + 1, Math.max(0, backedUp.index()) + 1);
        Shard next =
                new Shard(new ShardDirectories(staging, RaftConfig.groupId(clusterName, shard)), position, records);
        begun.add(next);
        return next;
    }

    /** Moves the finished shards into the node's directory. */
    public void publish() throws IOException {
        FileTrees.force(ShardDirectories.raftOf(staging));
        AtomicFile.move(ShardDirectories.raftOf(staging), ShardDirectories.raftOf(nodeDirectory));
    }

    @Override
    public void close() throws IOException {
        try {
            begun.forEach(shard -> shard.store.close());
        } finally {
            FileTrees.delete(staging);
        }
    }
}
