package io.muster.bench.clients;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How fast records arrive in each partition, and how long each member takes for one. Times are in milliseconds, and negative during
 * the warm-up.
 *
 * @param period of the changes of the hot partitions
 */
public record Workload(Kind kind, int members, Duration period) {
    public static final int PARTITIONS = 24;
    public static final int RECORD_MILLIS = 20;
    public static final double BUSY = 0.75;

    /** The group that {@link Kind#ZIPF} keeps {@link #BUSY}. Larger groups get the same records. */
    public static final int ZIPF_MEMBERS = 4;

    private static final long SEED = 1;
    private static final int FACTOR = 3;
    private static final int NOISE_MILLIS = 10_000;

    public enum Kind {
        /** The partitions that the first member begins with are three times as busy. */
        UNEVEN("uneven partitions"),
        /** The first member takes three times as long. */
        SLOW_MEMBER("one slow member"),
        /** As {@link #UNEVEN}, with the next member in each period. */
        CHANGING("hot partitions change"),
        NOISY("even but noisy"),
        /** All members take twice as long for a part of the first period. */
        SLOW_DATABASE("a slow database"),
        /** The n-th busiest partition gets 1/n of the busiest one's records, whoever owns it. */
        ZIPF("Zipf");

        private final String label;

        Kind(String label) {
            this.label = label;
        }
    }

    public String name() {
        return kind == Kind.ZIPF ? kind.label + ", " + members + " members" : kind.label;
    }

    /**
     * Records per second by partition, without noise.
     *
     * @param byFirstOwner all partitions, sorted by the member that began with them. Assignors differ, and this gives a member the same
     *     work on each.
     */
    double[] rates(List<Integer> byFirstOwner, int millis) {
        Random random = new Random(SEED);
        List<Integer> order = byFirstOwner;
        if (kind == Kind.ZIPF) {
            order = IntStream.range(0, PARTITIONS).boxed().collect(Collectors.toList());
            Collections.shuffle(order, random);
        }
        double[] weights = new double[PARTITIONS];
        for (int rank = 0; rank < PARTITIONS; rank++) {
            weights[order.get(rank)] = kind == Kind.ZIPF
                    ? 1.0 / (rank + 1)
                    : random.nextDouble(0.8, 1.2) * (isHot(rank * members / PARTITIONS, millis) ? FACTOR : 1);
        }
        double total = BUSY * capacityOf(kind == Kind.ZIPF ? ZIPF_MEMBERS : members);
        double sum = Arrays.stream(weights).sum();
        return Arrays.stream(weights).map(weight -> weight * total / sum).toArray();
    }

    /** What multiplies a partition's rate. Noise is 0.5 to 1.5 for ten seconds at a time, and 5 in one of a hundred. */
    double factor(int partition, int millis) {
        if (millis < 0) {
            return 1.0 / FACTOR; // which overloads no member
        }
        if (kind != Kind.NOISY) {
            return 1;
        }
        SplittableRandom random = new SplittableRandom(SEED + (long) (millis / NOISE_MILLIS) * PARTITIONS + partition);
        return random.nextInt(100) == 0 ? 5 : random.nextDouble(0.5, 1.5);
    }

    int recordMillis(int member, int millis) {
        double periods = (double) millis / period.toMillis();
        if (kind == Kind.SLOW_DATABASE && periods >= 0.1 && periods < 0.4) {
            return 2 * RECORD_MILLIS;
        }
        return kind == Kind.SLOW_MEMBER && member == 0 ? FACTOR * RECORD_MILLIS : RECORD_MILLIS;
    }

    /** No assignment gives its busiest member less: the group's mean load, or that of the busiest partition alone. */
    double leastPossibleLoad(double[] rates) {
        return Math.max(
                Arrays.stream(rates).sum() / capacityOf(members),
                Arrays.stream(rates).max().orElseThrow() * RECORD_MILLIS / 1e3);
    }

    /** Records per second. */
    private double capacityOf(int size) {
        return IntStream.range(0, size)
                .mapToDouble(member -> 1e3 / recordMillis(member, 0))
                .sum();
    }

    private boolean isHot(int firstOwner, int millis) {
        return kind == Kind.CHANGING
                ? firstOwner == millis / period.toMillis() % members
                : kind == Kind.UNEVEN && firstOwner == 0;
    }
}
