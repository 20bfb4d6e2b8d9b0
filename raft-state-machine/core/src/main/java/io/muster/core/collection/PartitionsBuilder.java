package io.muster.core.collection;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Collects partitions that come in ascending order of key and number, without boxing or sorting them. Used once. */
public final class PartitionsBuilder<K extends Comparable<? super K>> {
    private final List<K> keys = new ArrayList<>();
    private final List<PartitionNumbers> numbers = new ArrayList<>();
    private @Nullable K key;
    private int[] ofKey = {};
    private int count;

    public void add(K nextKey, int number) {
        if (!Objects.equals(nextKey, key)) {
            endKey();
            key = nextKey;
        }
        if (count == ofKey.length) {
            ofKey = Arrays.copyOf(ofKey, Math.max(8, 2 * count));
        }
        ofKey[count++] = number;
    }

    public Partitions<K> build() {
        endKey();
        return keys.isEmpty() ? Partitions.none() : Partitions.ofAscending(keys, numbers);
    }

    private void endKey() {
        if (key != null) {
            keys.add(key);
            numbers.add(PartitionNumbers.ofAscending(ofKey, count));
            count = 0;
        }
    }
}
