package io.muster.raft.files;

import io.muster.storage.AppliedIndex;
import io.muster.storage.ShardStore;
import io.muster.storage.StoreBatch;

/** Fills a new store in batches of about a megabyte, all at one applied index. */
public final class StoreLoader {
    private static final int BATCH_BYTES = 1 << 20;

    private final ShardStore store;
    private final AppliedIndex position;
    private StoreBatch batch = new StoreBatch();
    private int bytes;

    public StoreLoader(ShardStore store, AppliedIndex position) {
        this.store = store;
        this.position = position;
    }

    /** The batch to which changes of about this size are added; valid until the next call. */
    public StoreBatch batch(int addedBytes) {
        if (bytes >= BATCH_BYTES) {
            flush();
        }
        bytes += addedBytes;
        return batch;
    }

    /** Applies the current batch, even an empty one. */
    public void flush() {
        store.apply(batch, position);
        batch = new StoreBatch();
        bytes = 0;
    }
}
