package io.muster.core.assignor.partition;

import java.util.Arrays;

/**
 * The choices that keep a group as even as it is: how many partitions each member gets, and of which topics. A member has a base share,
 * and competes for one extra partition with the others of that base. It never gets a topic that a member with two fewer subscribes to.
 */
final class Shares {
    /** By topic, the base share of its least loaded subscriber. */
    private final int[] least;

    /** By subscription, the highest of those among its topics. */
    private final int[] base;

    /** By subscription, whether an extra partition would bar a member from some of its topics. Such members keep their loads. */
    private final boolean[] fixed;

    private final PartitionTable table;

    /** If subscriptions differ, all partitions must have owners, and their loads must be level. */
    Shares(PartitionTable table) {
        this.table = table;
        least = new int[table.topicCount()];
        if (table.hasEqualSubscriptions()) {
            Arrays.fill(least, table.size() / Math.max(1, table.consumers.size()));
        } else {
            findLeastLoads();
        }
        base = new int[table.subscriptionCount()];
        fixed = new boolean[base.length];
        for (int subscription = 0; subscription < base.length; subscription++) {
            int[] topics = table.topicsOf(subscription);
            int highest = Arrays.stream(topics).map(topic -> least[topic]).max().orElse(0);
            base[subscription] = highest;
            fixed[subscription] = Arrays.stream(topics).anyMatch(topic -> least[topic] == highest - 1);
        }
    }

    /** The highest load counts as a base share and an extra partition, so that the members of an even group have one base. */
    private void findLeastLoads() {
        int[] bySubscription = new int[table.subscriptionCount()];
        Arrays.fill(bySubscription, Integer.MAX_VALUE);
        int most = 1;
        for (ConsumerSlot consumer : table.consumers) {
            bySubscription[consumer.subscription] = Math.min(bySubscription[consumer.subscription], consumer.load);
            most = Math.max(most, consumer.load);
        }
        Arrays.fill(least, most - 1);
        for (int subscription = 0; subscription < bySubscription.length; subscription++) {
            for (int topic : table.topicsOf(subscription)) {
                least[topic] = Math.min(least[topic], bySubscription[subscription]);
            }
        }
    }

    int baseOf(ConsumerSlot consumer) {
        return mayHaveExtra(consumer) ? base[consumer.subscription] : consumer.load;
    }

    boolean mayHaveExtra(ConsumerSlot consumer) {
        return !fixed[consumer.subscription];
    }

    /** The most partitions that the member may get. */
    int limitOf(ConsumerSlot consumer) {
        return baseOf(consumer) + (mayHaveExtra(consumer) ? 1 : 0);
    }

    boolean allows(ConsumerSlot consumer, int topic) {
        return least[topic] >= limitOf(consumer) - 1 && table.subscribes(consumer, topic);
    }

    /** Whether one member has an extra partition that the other could have instead. */
    boolean mayPassExtra(ConsumerSlot from, ConsumerSlot to) {
        return from.load > to.load && mayHaveExtra(from) && mayHaveExtra(to) && baseOf(from) == baseOf(to);
    }

    boolean isSameAs(Shares other) {
        return Arrays.equals(least, other.least);
    }
}
