package io.muster.storage;

import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A cursor over a copy of the entries, for stores that are small enough for that. */
final class CopiedCursor implements StoreCursor {
    private final NavigableMap<byte[], byte[]> entries = new TreeMap<>(Arrays::compareUnsigned);
    private Map.@Nullable Entry<byte[], byte[]> entry;

    CopiedCursor(ShardStore store, byte[] prefix) {
        store.scan(prefix, (key, value) -> {
            entries.put(key, value);
            return true;
        });
        entry = entries.firstEntry();
    }

    @Override
    public boolean hasEntry() {
        return entry != null;
    }

    @Override
    public byte[] key() {
        return Objects.requireNonNull(entry).getKey();
    }

    @Override
    public byte[] value() {
        return Objects.requireNonNull(entry).getValue();
    }

    @Override
    public void next() {
        entry = entries.higherEntry(key());
    }

    @Override
    public void seek(byte[] key) {
        entry = entries.ceilingEntry(key);
    }
}
