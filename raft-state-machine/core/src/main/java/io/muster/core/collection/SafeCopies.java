package io.muster.core.collection;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Unmodifiable sets and maps of keys that a client may have chosen. {@link Set#copyOf} and {@link Map#copyOf} probe linearly, so they
 * take quadratic time for keys with neighbouring hash codes, such as numbered topic names. A {@link HashMap} takes n log n at worst,
 * provided that the keys are {@link Comparable}.
 */
public final class SafeCopies {
    /** Up to this size probing costs nothing, and the JDK's collections are smaller. */
    private static final int MAX_PROBED = 8;

    private SafeCopies() {}

    /** The distinct elements, in no particular order. */
    public static <E> Set<E> setOf(Collection<? extends E> elements) {
        return elements.size() <= MAX_PROBED
                ? Set.copyOf(elements)
                : Collections.unmodifiableSet(new HashSet<>(elements));
    }

    /** The entries, in no particular order. */
    public static <K, V> Map<K, V> mapOf(Map<? extends K, ? extends V> entries) {
        return entries.size() <= MAX_PROBED ? Map.copyOf(entries) : Collections.unmodifiableMap(new HashMap<>(entries));
    }

    /** The distinct elements in their natural order. Unlike filling a tree, this takes linear time for runs that are sorted already. */
    public static <E extends Comparable<? super E>> SortedSet<E> sortedSetOf(Collection<E> elements) {
        List<E> ascending = elements.stream().sorted().distinct().toList();
        return Collections.unmodifiableSortedSet(
                new TreeMap<>(SortedArrayMap.ofAscending(ascending, ascending)).navigableKeySet());
    }
}
