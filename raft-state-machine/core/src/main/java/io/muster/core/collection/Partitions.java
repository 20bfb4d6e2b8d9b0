package io.muster.core.collection;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/**
 * An immutable, ordered set of numbered partitions under keys: topic ids for consumer groups, subtopology ids for tasks.
 * A key without partitions is not kept.
 *
 * @param byKey the partition numbers (0 or more) of each key
 */
public record Partitions<K extends Comparable<? super K>>(SortedMap<K, SortedSet<Integer>> byKey) {
    private static final Partitions<String> NONE = new Partitions<>(new TreeMap<String, SortedSet<Integer>>());

    public Partitions {
        if (!(byKey instanceof SortedArrayMap)) {
            List<K> keys = new ArrayList<>(byKey.size());
            List<SortedSet<Integer>> numbers = new ArrayList<>(byKey.size());
            byKey.forEach((key, some) -> {
                if (!some.isEmpty()) {
                    keys.add(key);
                    numbers.add(PartitionNumbers.copyOf(some));
                }
            });
            byKey = SortedArrayMap.ofAscending(keys, numbers);
        }
    }

    /** Takes strictly ascending keys and a non-empty set of numbers for each. */
    public static <K extends Comparable<? super K>> Partitions<K> ofAscending(
            List<K> keys, List<PartitionNumbers> numbers) {
        for (PartitionNumbers some : numbers) {
            if (some.isEmpty()) {
                throw new IllegalArgumentException("a key without numbers");
            }
        }
        return new Partitions<K>(SortedArrayMap.ofAscending(keys, List.<SortedSet<Integer>>copyOf(numbers)));
    }

    @SuppressWarnings("unchecked") // It has no keys.
    public static <K extends Comparable<? super K>> Partitions<K> none() {
        return (Partitions<K>) NONE;
    }

    public static <K extends Comparable<? super K>> Partitions<K> of(K key, Integer... numbers) {
        return copyOf(Map.of(key, List.of(numbers)));
    }

    /** Copies any map of collections, dropping duplicates. */
    public static <K extends Comparable<? super K>> Partitions<K> copyOf(Map<K, ? extends Collection<Integer>> map) {
        TreeMap<K, SortedSet<Integer>> sorted = new TreeMap<>();
        map.forEach((key, numbers) -> sorted.put(key, PartitionNumbers.copyOf(numbers)));
        return new Partitions<>(sorted);
    }

    /** Takes one pass, where adding the parts one by one would take quadratic time. */
    public static <K extends Comparable<? super K>> Partitions<K> union(Collection<Partitions<K>> parts) {
        if (parts.size() == 1) {
            return parts.iterator().next();
        }
        Map<K, List<Integer>> all = new HashMap<>();
        parts.forEach(part -> part.byKey.forEach((key, numbers) ->
                all.computeIfAbsent(key, none -> new ArrayList<>()).addAll(numbers)));
        return copyOf(all);
    }

    public boolean isEmpty() {
        return byKey.isEmpty();
    }

    /** How many partitions there are, over all keys. */
    public int size() {
        return byKey.values().stream().mapToInt(SortedSet::size).sum();
    }

    public boolean contains(K key, int number) {
        SortedSet<Integer> numbers = byKey.get(key);
        return numbers != null && numbers.contains(number);
    }

    public boolean containsAll(Partitions<K> other) {
        return other.minus(this).isEmpty();
    }

    public Partitions<K> plus(Partitions<K> other) {
        if (isEmpty() || other.isEmpty()) {
            return isEmpty() ? other : this;
        }
        TreeMap<K, SortedSet<Integer>> sum = new TreeMap<>(byKey);
        other.byKey.forEach((key, numbers) -> sum.merge(key, numbers, (mine, theirs) -> {
            TreeSet<Integer> union = new TreeSet<>(mine);
            union.addAll(theirs);
            return union;
        }));
        return new Partitions<>(sum);
    }

    public Partitions<K> minus(Partitions<K> other) {
        if (other.isEmpty()) {
            return this;
        }
        return equals(other) ? none() : filter((key, number) -> !other.contains(key, number));
    }

    public Partitions<K> intersect(Partitions<K> other) {
        if (other.isEmpty()) {
            return other;
        }
        return equals(other) ? this : filter(other::contains);
    }

    public Partitions<K> filter(BiPredicate<K, Integer> keep) {
        if (isEmpty()) {
            return this;
        }
        List<K> keys = new ArrayList<>();
        List<PartitionNumbers> kept = new ArrayList<>();
        byKey.forEach((key, numbers) -> {
            PartitionNumbers some = PartitionNumbers.copyOf(numbers).filter(number -> keep.test(key, number));
            if (!some.isEmpty()) {
                keys.add(key);
                kept.add(some);
            }
        });
        return ofAscending(keys, kept);
    }

    /** Visits all partitions in order. */
    public void forEach(BiConsumer<K, Integer> visitor) {
        byKey.forEach((key, numbers) -> numbers.forEach(number -> visitor.accept(key, number)));
    }
}
