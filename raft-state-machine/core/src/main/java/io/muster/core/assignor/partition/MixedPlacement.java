package io.muster.core.assignor.partition;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/**
 * Finds level loads for members with different subscriptions, by placing the partitions without regard to racks or to the spread of
 * topics. Open partitions go to the least loaded subscriber, starting with topics that have few subscribers. Partitions then move while
 * that improves the balance.
 */
final class MixedPlacement {
    /** Subscriptions can be chosen so that each round moves very little. Past this many rounds, balancing ends when its steps are used up. */
    private static final int FREE_ROUNDS = 10;

    private static final long MAX_STEPS = 2_000_000;

    private final PartitionTable table;
    private final List<List<SubscriberClass>> subscribersByTopic = new ArrayList<>();
    private final List<SubscriberClass> bySubscription = new ArrayList<>();
    private long steps;

    /** A member that may have partitions to give. Its load is as of its last turn, so that the order of a queue holds. */
    private static final class Donor {
        static final Comparator<Donor> MOST_LOADED =
                Comparator.<Donor>comparingInt(donor -> -donor.load).thenComparingInt(donor -> -donor.consumer.index);

        final ConsumerSlot consumer;

        /** What it had when the round began and has not offered yet, ascending. */
        final int[] held;

        int left;
        int load;

        Donor(ConsumerSlot consumer) {
            this.consumer = consumer;
            load = consumer.load;
            held = new int[load];
        }
    }

    MixedPlacement(PartitionTable table) {
        this.table = table;
    }

    void place() {
        sortBySubscription();
        giveOpen();
        boolean moved = true;
        for (int round = 0; moved && (round < FREE_ROUNDS || steps < MAX_STEPS); round++) {
            steps += table.size() + table.consumers.size();
            moved = isUneven() && level();
        }
    }

    private void sortBySubscription() {
        for (int topic = 0; topic < table.topicCount(); topic++) {
            subscribersByTopic.add(new ArrayList<>());
        }
        for (ConsumerSlot consumer : table.consumers) {
            if (consumer.subscription < bySubscription.size()) {
                bySubscription.get(consumer.subscription).add(consumer);
                continue;
            }
            SubscriberClass peers = new SubscriberClass(consumer);
            bySubscription.add(peers);
            for (int topic : table.topicsOf(consumer.subscription)) {
                subscribersByTopic.get(topic).add(peers);
            }
        }
    }

    private void giveOpen() {
        IntStream.range(0, table.topicCount())
                .boxed()
                .sorted(Comparator.comparingInt(topic -> subscribersByTopic.get(topic).stream()
                        .mapToInt(SubscriberClass::size)
                        .sum()))
                .forEach(this::giveOpen);
    }

    private void giveOpen(int topic) {
        PriorityQueue<SubscriberClass> subscribers = new PriorityQueue<>(subscribersByTopic.get(topic));
        for (int partition = table.firstOf(topic); partition < table.firstOf(topic + 1); partition++) {
            if (table.isOpen(partition)) {
                SubscriberClass peers = subscribers.remove();
                give(peers.least(), partition);
                subscribers.add(peers);
            }
        }
    }

    private ConsumerSlot leastLoaded(int topic) {
        steps += subscribersByTopic.get(topic).size();
        return Collections.min(subscribersByTopic.get(topic)).least();
    }

    private void give(ConsumerSlot consumer, int partition) {
        bySubscription.get(consumer.subscription).change(consumer, () -> table.give(consumer, partition));
    }

    /** Whether any member has two more than another: only then there may be something to move. */
    private boolean isUneven() {
        int least = table.consumers.stream()
                .mapToInt(consumer -> consumer.load)
                .min()
                .orElse(0);
        return table.consumers.stream().anyMatch(consumer -> consumer.load >= least + 2);
    }

    /**
     * Moves partitions to members with at least two fewer; returns whether any moved. The most loaded member gives one at a time, so that
     * none gives more than it must and is refilled.
     */
    private boolean level() {
        List<Donor> byIndex = table.consumers.stream().map(Donor::new).toList();
        for (int partition = 0; partition < table.size(); partition++) {
            Donor donor = byIndex.get(table.ownerOf(partition).index);
            donor.held[donor.left++] = partition;
        }
        PriorityQueue<Donor> donors = new PriorityQueue<>(Donor.MOST_LOADED);
        donors.addAll(byIndex);
        boolean moved = false;
        while (!donors.isEmpty()) {
            Donor donor = donors.remove();
            if (giveOne(donor)) {
                donor.load = donor.consumer.load;
                donors.add(donor);
                moved = true;
            }
        }
        return moved;
    }

    private boolean giveOne(Donor donor) {
        ConsumerSlot from = donor.consumer;
        int refusedTopic = -1;
        while (donor.left > 0) {
            int partition = donor.held[--donor.left];
            if (table.topicOf(partition) != refusedTopic) {
                ConsumerSlot to = leastLoaded(table.topicOf(partition));
                if (to.load <= from.load - 2) {
                    bySubscription.get(from.subscription).change(from, () -> give(to, partition));
                    return true;
                }
                refusedTopic = table.topicOf(partition);
            }
        }
        return false;
    }
}
