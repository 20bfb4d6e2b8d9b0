package io.muster.core.streams;

import io.muster.core.value.topology.Topology;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Topologies that grow in one direction each. External topics are named {@code in...}. */
public enum TopologyShape {
    /** Each subtopology reads what the next one writes. */
    CHAIN,
    /** Many subtopologies read what one writes, each from a topic of its own. */
    FAN_OUT,
    /** One subtopology reads what many write. */
    FAN_IN,
    /** Many subtopologies read the same topic. */
    SHARED_SOURCE,
    /** Many copartition groups, each of a repartition topic with a fixed count. */
    COPARTITIONS,
    SOURCES,
    STORES,
    /** One subtopology has many tasks, and many have few. */
    LOPSIDED,
    /** Subtopology ids and topic names that have equal hash codes. */
    COLLISIONS;

    /** The topic that gives {@link #LOPSIDED} its many tasks. */
    static final String WIDE_TOPIC = "in-wide";

    /** @param prefix starts each subtopology id */
    public Topology of(int epoch, String prefix, int size) {
        List<List<String>> parts = parts(size);
        return new Topology(
                epoch,
                IntStream.range(0, parts.size())
                        .mapToObj(place -> TopologyNotation.subtopology(
                                prefix + (this == COLLISIONS ? colliding(place) : place), parts.get(place)))
                        .toList());
    }

    /** The words of each subtopology, see {@link TopologyNotation}. */
    private List<List<String>> parts(int size) {
        return switch (this) {
            case CHAIN -> each(size, n -> List.of(n == size - 1 ? "in" : "*r" + n, n == 0 ? "+log" : ">r" + (n - 1)));
            case FAN_OUT ->
                with(with(List.of("in"), each(size - 1, n -> ">r" + n)), size, n -> List.of("*r" + n, "+log" + n));
            case FAN_IN -> with(each(size - 1, n -> "*r" + n), size, n -> List.of("in" + n, ">r" + n));
            case SHARED_SOURCE -> each(size, n -> List.of("in", "+log" + n));
            case COPARTITIONS -> each(size, n -> List.of("*r" + n + "=2", "~r" + n));
            case SOURCES -> List.of(with(List.of("+log"), each(size, n -> "in" + n)));
            case STORES -> List.of(with(List.of("in"), each(size, n -> "+log" + n)));
            case LOPSIDED -> with(List.of(WIDE_TOPIC, "+log"), size, n -> List.of("in"));
            case COLLISIONS -> each(size, n -> List.of("in" + colliding(n), "+log" + colliding(n)));
        };
    }

    private static String colliding(int number) {
        return Integer.toBinaryString(number | 1 << 14).replace("0", "Aa").replace("1", "BB");
    }

    private static <T> List<T> each(int size, IntFunction<T> part) {
        return IntStream.range(0, size).mapToObj(part).toList();
    }

    private static <T> List<T> with(List<T> some, List<T> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }

    private static List<List<String>> with(List<String> first, int size, IntFunction<List<String>> others) {
        return with(List.of(first), each(size - 1, others));
    }
}
