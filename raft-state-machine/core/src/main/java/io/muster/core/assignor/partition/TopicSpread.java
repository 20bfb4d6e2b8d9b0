package io.muster.core.assignor.partition;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Spreads each topic over its subscribers by changing which partitions move, and where to. No exchange adds a move or a partition in
 * another rack, so a group in which nothing moves stays as it is. Exchanges lower the sum of the squares of what each member has of each
 * topic.
 */
final class TopicSpread {
    private static final int MAX_ROUNDS = 8;

    /** A round has these tries for each kind of partner, and one more for each moving partition. So a small group tries all partners. */
    private static final int FREE_TRIES = 5_000;

    private final PartitionTable table;
    private final Shares shares;
    private final Map<Long, Integer> counts = new HashMap<>();
    private final List<List<Integer>> previousByMember = new ArrayList<>();
    private final int[] subscribers;

    /** The state of a linear congruential generator, so that searches begin at different partners. */
    private long seed;

    TopicSpread(PartitionTable table, Shares shares) {
        this.table = table;
        this.shares = shares;
        int[] members = new int[table.subscriptionCount()];
        table.consumers.forEach(consumer -> members[consumer.subscription]++);
        subscribers = new int[table.topicCount()];
        for (int subscription = 0; subscription < members.length; subscription++) {
            for (int topic : table.topicsOf(subscription)) {
                subscribers[topic] += members[subscription];
            }
        }
    }

    void improve() {
        if (table.topicCount() < 2 || moving().isEmpty()) {
            return;
        }
        table.consumers.forEach(consumer -> previousByMember.add(new ArrayList<>()));
        List<Integer> all = IntStream.range(0, table.size()).boxed().toList();
        for (Integer partition : all) {
            count(table.ownerOf(partition), partition, 1);
            ConsumerSlot previous = table.previousOwnerOf(partition);
            if (previous != null) {
                previousByMember.get(previous.index).add(partition);
            }
        }
        boolean improved = true;
        for (int round = 0; improved && round < MAX_ROUNDS; round++) {
            improved = improve(moving(), all);
        }
    }

    private List<Integer> moving() {
        return IntStream.range(0, table.size())
                .filter(partition -> moves(partition, table.ownerOf(partition)) > 0)
                .boxed()
                .toList();
    }

    private boolean improve(List<Integer> moving, List<Integer> all) {
        List<Integer> promising = moving.stream().filter(this::isPromising).toList();
        int tries = (FREE_TRIES + moving.size()) / Math.max(1, promising.size());
        boolean improved = false;
        for (int partition : promising) {
            ConsumerSlot previous = table.previousOwnerOf(partition);
            if (previous != null) {
                improved |= tryPartners(partition, previousByMember.get(previous.index), tries);
            }
            improved |= tryPartners(partition, moving, tries);
            if (moving.size() < all.size()) {
                improved |= tryPartners(partition, all, tries);
            }
        }
        return improved;
    }

    /** Whether its previous owner could give another partition instead, or its new owner has more of the topic than the average. */
    private boolean isPromising(int partition) {
        int topic = table.topicOf(partition);
        int average = (table.firstOf(topic + 1) - table.firstOf(topic)) / subscribers[topic];
        return table.previousOwnerOf(partition) != null
                || countOf(table.ownerOf(partition), partition) > Math.max(1, average);
    }

    /** A prime stride visits the partners in a scattered order, and each once. */
    private boolean tryPartners(int partition, List<Integer> partners, int tries) {
        boolean improved = false;
        seed = seed * 6364136223846793005L + 1;
        for (long step = 0; step < Math.min(tries, partners.size()); step++) {
            long place = ((seed >>> 33) + step * Integer.MAX_VALUE) % partners.size();
            improved |= tryPartner(partition, partners.get((int) place));
        }
        return improved;
    }

    /**
     * The two change places. Or the partition returns to its previous owner, and the partner's owner gives up its extra partition instead.
     * Or the partner's owner takes the partition as its extra one.
     */
    private boolean tryPartner(int partition, int partner) {
        ConsumerSlot owner = table.ownerOf(partition);
        ConsumerSlot other = table.ownerOf(partner);
        ConsumerSlot previous = table.previousOwnerOf(partition);
        return owner != other
                && (tryExchange(partition, other, partner, owner)
                        || (previous != null
                                && previous != owner
                                && shares.mayPassExtra(other, previous)
                                && tryExchange(partition, previous, partner, owner))
                        || (shares.mayPassExtra(owner, other) && tryExchange(partition, other, partner, other)));
    }

    private boolean tryExchange(int first, ConsumerSlot firstTo, int second, ConsumerSlot secondTo) {
        ConsumerSlot firstFrom = table.ownerOf(first);
        ConsumerSlot secondFrom = table.ownerOf(second);
        if (moves(first, firstTo) + moves(second, secondTo) > moves(first, firstFrom) + moves(second, secondFrom)) {
            return false;
        }
        // Of one topic, the second partition fills the gap that the first leaves.
        int overlap = secondTo == firstFrom && table.topicOf(first) == table.topicOf(second) ? 1 : 0;
        boolean improves = gain(first, firstFrom, firstTo) + gain(second, secondFrom, secondTo) + overlap > 0
                && far(first, firstTo) + far(second, secondTo) <= far(first, firstFrom) + far(second, secondFrom)
                && shares.allows(firstTo, table.topicOf(first))
                && shares.allows(secondTo, table.topicOf(second));
        if (improves) {
            give(firstTo, first);
            give(secondTo, second);
        }
        return improves;
    }

    private int moves(int partition, ConsumerSlot to) {
        return table.previousOwnerOf(partition) == to ? 0 : 1;
    }

    private int far(int partition, ConsumerSlot to) {
        return table.isNear(to, partition) ? 0 : 1;
    }

    /** Half of what the sum of squares loses. */
    private int gain(int partition, ConsumerSlot from, ConsumerSlot to) {
        return from == to ? 0 : countOf(from, partition) - countOf(to, partition) - 1;
    }

    /** How many partitions of the partition's topic the member has. */
    private int countOf(ConsumerSlot consumer, int partition) {
        return counts.getOrDefault(key(consumer, partition), 0);
    }

    private void give(ConsumerSlot to, int partition) {
        count(table.ownerOf(partition), partition, -1);
        count(to, partition, 1);
        table.give(to, partition);
    }

    private void count(ConsumerSlot consumer, int partition, int change) {
        counts.merge(key(consumer, partition), change, Integer::sum);
    }

    private long key(ConsumerSlot consumer, int partition) {
        return (long) consumer.index * table.topicCount() + table.topicOf(partition);
    }
}
