package io.muster.core.collection;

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

    public int of(K key) {
        return byKey.find(key).orElse(0);
    }

    /** The number of keys. */
    public int size() {
        return byKey.size();
    }

    /** Changes the count of one key. */
    public Counts<K> add(K key, int change) {
        int count = of(key) + change;
        return new Counts<>(count == 0 ? byKey.without(key) : byKey.with(key, count));
    }

    /** Increments the count of each distinct key. */
    public Counts<K> plus(Collection<K> keys) {
        return changed(keys, 1);
    }

    /** Decrements the count of each distinct key. */
    public Counts<K> minus(Collection<K> keys) {
        return changed(keys, -1);
    }

    private Counts<K> changed(Collection<K> keys, int change) {
        return keys.isEmpty()
                ? this
                : new Counts<>(byKey.changed(keys.stream().sorted().distinct().toList(), (key, before) -> {
                    int count = (before == null ? 0 : before) + change;
                    return count == 0 ? null : count;
                }));
    }
}
