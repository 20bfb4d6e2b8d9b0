package io.muster.core.assignor.partition;

import io.muster.core.assignor.partition.PartitionAssignor.Subscription;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Places partitions among members with different subscriptions. Members first keep their partitions. Unassigned ones go to the least
 * loaded member, starting with topics that have few subscribers; racks break ties. Partitions then move while that improves the
 * balance.
 */
final class MixedPlacement {
    /** Subscriptions can be chosen so that each round moves very little. Past this many rounds, balancing ends when its steps are used up. */
    private static final int FREE_ROUNDS = 10;

    private static final long MAX_STEPS = 2_000_000;

    private final PartitionTable table;
    private final List<List<SubscriberClass>> subscribersByTopic = new ArrayList<>();
    private final List<SubscriberClass> peersOf = new ArrayList<>();
    private long steps;

    /** @param rackId null if they did not say, or if nothing is known of the partitions' racks */
    private record Kind(Subscription subscription, @Nullable String rackId) implements Comparable<Kind> {
        private static final Comparator<Kind> ORDER = Comparator.comparing(
                        (Kind kind) -> Objects.toString(kind.rackId, ""))
                .thenComparing(Kind::subscription);

        @Override
        public int compareTo(Kind other) {
            return ORDER.compare(this, other);
        }
    }

    MixedPlacement(PartitionTable table) {
        this.table = table;
    }

    void place() {
        table.keep((consumer, partition) -> true);
        sortByKind();
        giveOpen();
        boolean moved = true;
        for (int round = 0; moved && (round < FREE_ROUNDS || steps < MAX_STEPS); round++) {
            steps += table.size() + table.consumers.size();
            moved = isUneven() && level();
        }
    }

    private void sortByKind() {
        for (int topic = 0; topic < table.topicCount(); topic++) {
            subscribersByTopic.add(new ArrayList<>());
        }
        Map<Kind, SubscriberClass> kinds = new HashMap<>();
        for (ConsumerSlot consumer : table.consumers) {
            Kind kind = new Kind(consumer.member.subscription(), table.knowsRacks() ? consumer.member.rackId() : null);
            SubscriberClass peers = kinds.get(kind);
            if (peers == null) {
                peers = newPeers(kind, consumer);
                kinds.put(kind, peers);
            } else {
                peers.add(consumer);
            }
            peersOf.add(peers);
        }
    }

    private SubscriberClass newPeers(Kind kind, ConsumerSlot first) {
        SubscriberClass peers = new SubscriberClass(first);
        table.topicsOf(kind.subscription())
                .forEach(topic -> subscribersByTopic.get(topic).add(peers));
        return peers;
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
        int end = topic + 1 == table.topicCount() ? table.size() : table.firstOf(topic + 1);
        PriorityQueue<SubscriberClass> subscribers = new PriorityQueue<>(subscribersByTopic.get(topic));
        for (int partition = table.firstOf(topic); partition < end; partition++) {
            if (!table.isOpen(partition)) {
                continue;
            }
            if (table.knowsRacks()) {
                give(nearest(topic, partition), partition);
            } else {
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

    /** One of the least loaded members, preferably in one of the partition's racks. */
    private ConsumerSlot nearest(int topic, int partition) {
        ConsumerSlot least = leastLoaded(topic);
        if (table.isNear(least, partition)) {
            return least;
        }
        return subscribersByTopic.get(topic).stream()
                .map(SubscriberClass::least)
                .filter(consumer -> consumer.load == least.load && table.isNear(consumer, partition))
                .findFirst()
                .orElse(least);
    }

    private void give(ConsumerSlot consumer, int partition) {
        ConsumerSlot loser = table.ownerOf(partition);
        Runnable change = () -> peersOf.get(consumer.index).change(consumer, () -> table.give(consumer, partition));
        if (loser == null) {
            change.run();
        } else {
            peersOf.get(loser.index).change(loser, change);
        }
    }

    /** Whether any member has two more than another: only then there may be something to move. */
    private boolean isUneven() {
        int least = table.consumers.stream()
                .mapToInt(consumer -> consumer.load)
                .min()
                .orElse(0);
        return table.consumers.stream().anyMatch(consumer -> consumer.load >= least + 2);
    }

    /** Moves partitions from the most loaded members to those with at least two fewer; returns whether any moved. */
    private boolean level() {
        Map<ConsumerSlot, List<Integer>> held = new HashMap<>();
        for (int partition = table.size() - 1; partition >= 0; partition--) {
            ConsumerSlot owner = table.ownerOf(partition);
            if (owner != null) {
                held.computeIfAbsent(owner, key -> new ArrayList<>()).add(partition);
            }
        }
        List<ConsumerSlot> byLoad = new ArrayList<>(table.consumers);
        byLoad.sort(ConsumerSlot.BY_LOAD.reversed());
        boolean moved = false;
        for (ConsumerSlot from : byLoad) {
            moved |= level(from, held.getOrDefault(from, List.of()));
        }
        return moved;
    }

    /** @param held what the member had when the round began, topic by topic */
    private boolean level(ConsumerSlot from, List<Integer> held) {
        boolean moved = false;
        int topic = -1;
        ConsumerSlot to = from;
        for (int partition : held) {
            if (table.topicOf(partition) != topic) {
                topic = table.topicOf(partition);
                to = leastLoaded(topic);
            }
            if (to.load <= from.load - 2) {
                give(to, partition);
                to = leastLoaded(topic);
                moved = true;
            }
        }
        return moved;
    }
}
