package io.muster.core.group;

import io.muster.core.collection.PersistentMap;
import java.util.Collection;

/** Counts members by key, for example by subscribed topic. Keys with a count of zero are dropped. */
public record Counts<K extends Comparable<? super K>>(PersistentMap<K, Integer> byKey) {
    /** No counts. */
    public static <K extends Comparable<? super K>> Counts<K> none() {
        return new Counts<K>(PersistentMap.<K, Integer>empty());
    }

    public boolean contains(K key) {
        return byKey.containsKey(key);
    }

    /** Increments the count of each key. The keys must be distinct. */
    public Counts<K> plus(Collection<K> keys) {
        return changed(keys, 1);
    }

    /** Decrements the count of each key. */
    public Counts<K> minus(Collection<K> keys) {
        return changed(keys, -1);
    }

    private Counts<K> changed(Collection<K> keys, int change) {
        PersistentMap<K, Integer> next = byKey;
        for (K key : keys) {
            int count = next.find(key).orElse(0) + change;
            next = count == 0 ? next.without(key) : next.with(key, count);
        }
        return new Counts<>(next);
    }
}
