package io.muster.raft.files;

import io.muster.raft.config.RaftConfig;
import io.muster.storage.AppliedIndex;
import io.muster.storage.RocksShardStore;
import io.muster.storage.ShardStore;
import io.muster.storage.StoreBatch;
import io.muster.support.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Builds the shards of a node that has none. Each gets a snapshot and an empty log, as after a copy from a leader. All shards appear in the
 * node's directory by one rename, so a failure or a crash before that leaves a node that holds nothing.
 */
public final class RestoredShards implements AutoCloseable {
    private final Path nodeDirectory;
    private final Path staging;
    private final String clusterName;

    /** Fills the store of one shard. */
    public static final class Shard implements AutoCloseable {
        private final ShardDirectories directories;
        private final ShardStore store;
        private final AppliedIndex position;

        private Shard(ShardDirectories directories, AppliedIndex position) {
            this.directories = directories;
            this.store = RocksShardStore.open(directories.store());
            this.position = position;
        }

        public void write(StoreBatch batch) {
            store.apply(batch, position);
        }

        /** Makes what was written the shard's first snapshot, durably. */
        public void finish() throws IOException {
            directories.join(position.term());
            directories.snapshots().take(store);
        }

        @Override
        public void close() {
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
    public Shard begin(int shard, AppliedIndex backedUp) {
        return new Shard(
                new ShardDirectories(staging, RaftConfig.groupId(clusterName, shard)),
                new AppliedIndex(backedUp.term() + 1, Math.max(0, backedUp.index()) + 1));
    }

    /** Moves the finished shards into the node's directory. */
    public void publish() throws IOException {
        Path target = ShardDirectories.raftOf(nodeDirectory);
        FileTrees.force(ShardDirectories.raftOf(staging));
        Files.move(ShardDirectories.raftOf(staging), target, StandardCopyOption.ATOMIC_MOVE);
        FileTrees.force(target);
    }

    @Override
    public void close() throws IOException {
        FileTrees.delete(staging);
    }
}
