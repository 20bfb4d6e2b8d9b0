package io.muster.admin.load;

import io.muster.admin.load.SimulatedMember.Kind;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Applications on twelve partitions for an autoscaler. A member handles 20 records a second unless it says otherwise. */
enum ScaledWorkload {
    /** The traffic rises from the work of one member to that of six, and falls again. */
    WAVE(2, 20),
    /** A cheap busy topic beside a costly quiet one. */
    TWO_TOPICS(5, 65),
    RETRY_TOPIC(3, 16),
    /** A Java consumer begins with nine minutes of work, and nothing arrives. */
    JAVA_BACKLOG(1, 0),
    /** After six minutes, each record costs two and a half times as much. */
    COSTLIER_RECORDS(1, 24),
    /** For seven minutes, a service allows 16 records a second. */
    RATE_LIMIT(4, 20),
    /** A new librdkafka consumer begins with ten minutes of work. */
    REPLAY(1, 9.6),
    /** The first member takes three times as long. */
    SLOW_MEMBER(4, 34),
    /** Each partition has a thread, and one of them gets too much. */
    WORKER_THREADS(3, 60),
    /** Twelve members have the work of two and a half. */
    OVERSIZED(12, 50);

    private final int members;
    private final double rate;

    ScaledWorkload(int members, double rate) {
        this.members = members;
        this.rate = rate;
    }

    SimulatedLoad group(long seed) {
        SimulatedLoad group = new SimulatedLoad(seed, this == TWO_TOPICS ? 24 : 12, members);
        group.kind = Kind.LIBRDKAFKA;
        group.secondTopicFrom = 12;
        group.capacities = new double[12];
        Arrays.fill(group.capacities, this == RETRY_TOPIC ? 500 : 20);
        Arrays.fill(group.rates, rate / 12);
        switch (this) {
            case WAVE -> group.traffic = second -> 3.5 - 2.5 * Math.cos(2 * Math.PI * second / 2_940);
            case TWO_TOPICS -> {
                Arrays.fill(group.rates, 12, 24, 50);
                Arrays.fill(group.costs, 12, 24, 0.004);
            }
            case RETRY_TOPIC -> group.kind = Kind.RETRY;
            case JAVA_BACKLOG -> {
                group.kind = Kind.JAVA;
                group.replay(900);
            }
            case COSTLIER_RECORDS -> {
                group.traffic = second -> Math.min(1, Math.max(0.25, (second - 70) / 240.0));
                group.events.put(25, () -> IntStream.range(0, 12).forEach(each -> group.burst(each, 100)));
                group.events.put(360, () -> Arrays.fill(group.costs, 2.5));
            }
            case RATE_LIMIT -> {
                Arrays.setAll(group.rates, each -> each % members == 0 ? 2.5 : 1.4);
                group.events.put(60, () -> group.sharedLimit = 16);
                group.events.put(480, () -> group.sharedLimit = Double.POSITIVE_INFINITY);
            }
            case REPLAY -> group.replay(1_000);
            case SLOW_MEMBER -> group.capacities[0] /= 3;
            case WORKER_THREADS -> {
                group.kind = Kind.WORKERS;
                group.rates[0] = 25;
            }
            case OVERSIZED -> {}
        }
        return group;
    }
}
