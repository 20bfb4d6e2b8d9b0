package io.muster.gateway.kafka.api.common;

import io.muster.core.collection.Partitions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Converts between domain values and Kafka's message types. */
public final class KafkaTypes {
    private static final List<Integer> ANY_PARTITION = List.of(0);

    private KafkaTypes() {}

    /**
     * Reads the partitions that a heartbeat reports as owned, merging entries with the same key. A join must list nothing, so in a join even
     * a key without partitions counts as non-empty.
     */
    public static <T, K extends Comparable<? super K>> @Nullable Partitions<K> owned(
            @Nullable Collection<T> entries, boolean joins, Function<T, K> key, Function<T, List<Integer>> numbers) {
        if (entries == null) {
            return null;
        }
        Map<K, List<Integer>> byKey = new TreeMap<>();
        entries.forEach(entry -> byKey.computeIfAbsent(key.apply(entry), none -> new ArrayList<>())
                .addAll(joins && numbers.apply(entry).isEmpty() ? ANY_PARTITION : numbers.apply(entry)));
        return Partitions.copyOf(byKey);
    }

    /** Writes one entry for each key. */
    public static <T, K extends Comparable<? super K>> List<T> entries(
            Partitions<K> partitions, BiFunction<K, List<Integer>, T> entry) {
        List<T> entries = new ArrayList<>();
        partitions.byKey().forEach((key, numbers) -> entries.add(entry.apply(key, List.copyOf(numbers))));
        return entries;
    }
}
