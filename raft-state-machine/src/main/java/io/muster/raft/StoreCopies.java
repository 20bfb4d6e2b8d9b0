package io.muster.raft;

import io.muster.storage.RocksShardStore;
import io.muster.storage.ShardStore;
import io.muster.support.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Copies of a node's stores that do not change while the node runs. They consist of hard links, and are deleted on close. */
public final class StoreCopies implements AutoCloseable {
    private final RatisNode raft;
    private final Path directory;
    private final List<ShardStore> stores = new ArrayList<>();

    /** One at a time per node. */
    StoreCopies(RatisNode raft, Path nodeDirectory) throws IOException {
        this.raft = raft;
        this.directory = directoryIn(nodeDirectory);
        FileTrees.delete(directory);
        Files.createDirectories(directory);
    }

    static Path directoryIn(Path nodeDirectory) {
        return nodeDirectory.resolve("backup-in-progress");
    }

    /**
     * Copies what the next shard, from 0, has applied.
     *
     * @throws IllegalStateException while a snapshot replaces its store
     */
    public void addShard() {
        Path copy = directory.resolve(Integer.toString(stores.size()));
        raft.store(stores.size()).checkpoint(copy);
        stores.add(RocksShardStore.open(copy));
    }

    public List<ShardStore> stores() {
        return List.copyOf(stores);
    }

    @Override
    public void close() throws IOException {
        try {
            stores.forEach(ShardStore::close);
        } finally {
            FileTrees.delete(directory);
        }
    }
}
