package io.muster.storage;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The applied state of one shard: an ordered key-value store (unsigned byte order) whose batches carry the applied index.
 *
 * <p>One thread applies; any thread reads. A read sees whole batches only. Every method throws {@link StoreException} when
 * the disk fails, and {@link IllegalStateException} after {@link #close()}.
 */
public interface ShardStore extends AutoCloseable {
    /** Receives the entries of a scan in key order. */
    @FunctionalInterface
    interface EntryVisitor {
        /** Returns whether the scan goes on. */
        boolean visit(byte[] key, byte[] value);
    }

    /** The value of a key, or empty if it is absent. */
    Optional<byte[]> get(byte[] key);

    /** Visits all entries whose key starts with {@code prefix} (an empty prefix: all), on one consistent snapshot. */
    default void scan(byte[] prefix, EntryVisitor visitor) {
        scanFrom(prefix, prefix, visitor);
    }

    /** Visits all entries, on one consistent snapshot. */
    default void forEach(BiConsumer<byte[], byte[]> visitor) {
        scan(new byte[0], (key, value) -> {
            visitor.accept(key, value);
            return true;
        });
    }

    /** Like {@link #scan(byte[], EntryVisitor)} but begins with the first key at or after {@code from}. */
    void scanFrom(byte[] prefix, byte[] from, EntryVisitor visitor);

    /**
     * Lends a cursor over the entries whose key starts with {@code prefix}. It is for reading many small ranges, each of which would cost a
     * scan its own snapshot. Unless a store has a better way, the entries are copied first.
     */
    default void walk(byte[] prefix, Consumer<StoreCursor> reader) {
        reader.accept(new CopiedCursor(this, prefix));
    }

    /** The value of the highest key that starts with {@code prefix}, or empty if there is none. Does not read the others. */
    Optional<byte[]> last(byte[] prefix);

    /**
     * Applies all changes and the applied index as one atomic write.
     *
     * @throws IllegalArgumentException if {@code applied} is below {@link #appliedIndex()}
     */
    void apply(StoreBatch batch, AppliedIndex applied);

    /** The index of the last applied batch; {@link AppliedIndex#NONE} for a new store. Never a disk read. */
    AppliedIndex appliedIndex();

    /**
     * Writes a consistent copy of the store into {@code directory}, which must not exist yet; its parent must. The copy holds
     * the applied index it was taken at, which is returned.
     */
    AppliedIndex checkpoint(Path directory);

    /**
     * Starts an asynchronous flush, so that the next checkpoint is cheap.
     *
     * @return whether the flush started by an earlier call, if any, has finished
     */
    boolean flushAhead();

    /** A digest over all keys and values, the applied index left out; equal states give equal digests on every node. */
    default byte[] digest() {
        return StoreDigest.of(this);
    }

    @Override
    void close();
}
