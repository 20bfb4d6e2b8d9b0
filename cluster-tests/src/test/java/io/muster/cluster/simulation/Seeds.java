package io.muster.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;

/**
 * The seeds of a run: from 1 on as many as wanted. {@code -Dsimulation.runs=N} sets how many, {@code -Dsimulation.from=N} the
 * first, {@code -Dsimulation.seed=N} runs one alone.
 */
public final class Seeds {
    private static final int MAX_EXTRA_SEEDS = 30;

    private Seeds() {}

    /** Runs the seeds and names the one that fails. */
    public static void forEach(int count, LongConsumer life) {
        forEach(1, count, () -> true, life);
    }

    /** The same from a random seed on. */
    static void forEachFresh(int count, LongConsumer life) {
        forEach(new Random().nextInt(Integer.MAX_VALUE), count, () -> true, life);
    }

    /**
     * The same for lives that count their events. Each kind of event must happen, so the default run takes up to
     * {@value #MAX_EXTRA_SEEDS} more seeds for those that chance has missed.
     */
    static void forEachCounted(String name, int count, LongFunction<Map<String, Integer>> life) {
        Map<String, Integer> seen = new TreeMap<>();
        forEach(
                1,
                count,
                () -> !seen.containsValue(0),
                seed -> life.apply(seed).forEach((what, times) -> seen.merge(what, times, Integer::sum)));
        System.out.println(name + ": " + seen);
        seen.forEach((what, times) -> assertThat(times).as(what).isPositive());
    }

    private static void forEach(long from, int count, BooleanSupplier enough, LongConsumer life) {
        Long only = Long.getLong("simulation.seed");
        long first = only == null ? Long.getLong("simulation.from", from) : only;
        long end = first + (only == null ? Integer.getInteger("simulation.runs", count) : 1);
        long lastEnd = end + (only == null && Integer.getInteger("simulation.runs") == null ? MAX_EXTRA_SEEDS : 0);
        for (long seed = first; seed < end || (seed < lastEnd && !enough.getAsBoolean()); seed++) {
            try {
                life.accept(seed);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + " fails; replay it with -Dsimulation.seed=" + seed, e);
            }
        }
    }
}
