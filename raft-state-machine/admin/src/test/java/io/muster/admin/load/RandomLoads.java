package io.muster.admin.load;

import io.muster.admin.load.SimulatedMember.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Draws a group, and what happens to it. The same seed draws the same. */
final class RandomLoads {
    private static final int EVENT_MINUTES = 30;
    private static final List<Kind> KINDS = List.of(
            Kind.EVEN,
            Kind.EVEN,
            Kind.LIBRDKAFKA,
            Kind.LIBRDKAFKA,
            Kind.JAVA,
            Kind.JAVA,
            Kind.WORKERS,
            Kind.RETRY,
            Kind.SINK);

    final SimulatedLoad group;
    private final Random random;
    private int maxBurst = 2_000;

    private RandomLoads(long seed) {
        random = new Random(new Random(seed).nextLong());
        int members = 2 + random.nextInt(7);
        int partitions = members * (1 + random.nextInt(5)) + random.nextInt(members);
        int topics = oneOf(1, 1, 1, 2);
        group = new SimulatedLoad(seed, topics * partitions, members);
        group.secondTopicFrom = partitions;
        double skew = random.nextDouble();
        double busier = oneOf(1, 3, 10);
        Arrays.setAll(group.rates, each -> Math.exp(skew * random.nextGaussian()) * (each < partitions ? 1 : busier));
        Arrays.fill(group.costs, partitions, topics * partitions, 1.0 / oneOf(1, 10, 250));
        Arrays.setAll(group.capacities, each -> random.nextInt(4) == 0 ? 15 + random.nextInt(70) : 50);
        group.kind = KINDS.get(random.nextInt(KINDS.size()));
        group.holdSeconds = oneOf(30, 60, 120, 300);
        group.commitSeconds = switch (group.kind) {
            case EVEN -> oneOf(1, 5, 30, 30, 120);
            case SINK -> 60;
            default -> oneOf(1, 5, 5, 5);
        };
        group.writeSeconds = oneOf(1, 1, 1, 1, 1, 1, 1, 60);
    }

    /** Up to 100% busy as a whole, so that most have an overloaded member. */
    static RandomLoads any(long seed) {
        RandomLoads drawn = new RandomLoads(seed);
        drawn.group.busy(0.5 + 0.5 * drawn.random.nextDouble());
        return drawn;
    }

    /** The traffic comes in waves, and no member is more than 80% busy with any partitions that a restart may give it. */
    static RandomLoads healthy(long seed) {
        RandomLoads drawn = new RandomLoads(seed);
        SimulatedLoad group = drawn.group;
        int most = (group.secondTopicFrom - 1) / group.members.size() + 1;
        double work = 0;
        for (int from = 0; from < group.rates.length; from += group.secondTopicFrom) {
            work += group.costs[from]
                    * Arrays.stream(group.rates, from, from + group.secondTopicFrom)
                            .sorted()
                            .skip(group.secondTopicFrom - most)
                            .sum();
        }
        double slowest = Arrays.stream(group.capacities).min().orElseThrow();
        group.scaleRates(drawn.oneOf(2, 20, 50, 80, 80) / 100.0 * slowest / work);
        double depth = drawn.oneOf(0, 20, 40) / 100.0;
        int period = drawn.oneOf(600, 3_000);
        group.traffic = second -> 1 - depth * (1 + Math.cos(2 * Math.PI * second / period));
        drawn.maxBurst = (int) (10 * slowest);
        return drawn;
    }

    private int oneOf(int... values) {
        return values[random.nextInt(values.length)];
    }

    /** Bursts, restarts and changes of the leader. */
    SimulatedLoad afterEvents() {
        group.run(60);
        while (group.now < 60 * EVENT_MINUTES) {
            switch (random.nextInt(60)) {
                case 0, 1, 2, 3, 4, 5 -> group.burst(random.nextInt(group.rates.length), random.nextInt(maxBurst));
                case 6, 7, 8 -> group.restart(random.nextInt(group.members.size()));
                case 9, 10, 11 -> group.changeLeader();
                case 12 -> group.roll(random.nextBoolean());
                default -> {}
            }
            group.run(60);
        }
        return group;
    }
}
