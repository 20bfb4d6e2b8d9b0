package io.muster.core.assignor.partition;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * Places partitions among members with identical subscriptions. Members keep their partitions up to an even share. The rest go to
 * members with room, preferably in a replica's rack. An overloaded member gives up cross-rack partitions first.
 */
final class EqualPlacement {
    private final PartitionTable table;
    private final int share;
    private int larger;

    EqualPlacement(PartitionTable table) {
        this.table = table;
        int members = Math.max(1, table.consumers.size());
        share = table.size() / members;
        larger = table.size() % members;
    }

    void place() {
        if (table.knowsRacks()) {
            table.keep((consumer, partition) -> table.isNear(consumer, partition) && mayKeep(consumer, partition));
        }
        table.keep(this::mayKeep);
        if (table.isAnyOpen()) {
            giveToRest(giveNear(table.open()));
        }
    }

    /** As many members as the remainder of the division may keep one extra partition. */
    private boolean mayKeep(ConsumerSlot consumer, int partition) {
        if (consumer.load < share) {
            return true;
        }
        boolean may = consumer.load == share && larger > 0;
        larger -= may ? 1 : 0;
        return may;
    }

    private boolean hasRoom(ConsumerSlot consumer) {
        return consumer.load < share || (consumer.load == share && larger > 0);
    }

    private void give(ConsumerSlot consumer, int partition) {
        larger -= consumer.load == share ? 1 : 0;
        table.give(consumer, partition);
    }

    /** Gives partitions to members in their racks, most constrained partitions first; returns the rest. */
    private List<Integer> giveNear(List<Integer> open) {
        Map<String, PriorityQueue<ConsumerSlot>> byRack = new HashMap<>();
        for (ConsumerSlot consumer : table.consumers) {
            String rack = consumer.member.rackId();
            if (rack != null) {
                byRack.computeIfAbsent(rack, key -> new PriorityQueue<>(ConsumerSlot.BY_LOAD))
                        .add(consumer);
            }
        }
        if (byRack.isEmpty() || !table.knowsRacks()) {
            return open;
        }
        List<Integer> byChoice = new ArrayList<>(open);
        byChoice.sort(Comparator.comparingInt(partition -> choices(byRack.keySet(), table.racksOf(partition))));
        List<Integer> left = new ArrayList<>();
        for (int partition : byChoice) {
            if (!giveNear(byRack, partition)) {
                left.add(partition);
            }
        }
        return left;
    }

    private static int choices(Set<String> racks, Set<String> replicas) {
        return (int) replicas.stream().filter(racks::contains).count();
    }

    private boolean giveNear(Map<String, PriorityQueue<ConsumerSlot>> byRack, int partition) {
        ConsumerSlot nearest = null;
        for (String rack : table.racksOf(partition)) {
            PriorityQueue<ConsumerSlot> some = byRack.get(rack);
            ConsumerSlot least = some == null ? null : some.peek();
            if (least != null && (nearest == null || ConsumerSlot.BY_LOAD.compare(least, nearest) < 0)) {
                nearest = least;
            }
        }
        if (nearest == null || !hasRoom(nearest)) {
            return false;
        }
        PriorityQueue<ConsumerSlot> queue = byRack.get(nearest.member.rackId());
        if (queue != null) {
            queue.remove();
            give(nearest, partition);
            queue.add(nearest);
        }
        return true;
    }

    /** Fills members one after the other, so that each gets few topics. */
    private void giveToRest(List<Integer> open) {
        int next = 0;
        for (ConsumerSlot consumer : table.consumers) {
            while (next < open.size() && hasRoom(consumer)) {
                give(consumer, open.get(next++));
            }
        }
    }
}
