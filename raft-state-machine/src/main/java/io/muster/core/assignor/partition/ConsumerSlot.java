package io.muster.core.assignor.partition;

import io.muster.core.collection.PartitionNumbers;
import io.muster.core.collection.Partitions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/** A member of a consumer group while partitions are assigned. */
final class ConsumerSlot {
    /** Orders by load, then by member id. */
    static final Comparator<ConsumerSlot> BY_LOAD = Comparator.<ConsumerSlot>comparingInt(consumer -> consumer.load)
            .thenComparingInt(consumer -> consumer.index);

    /** Place in the order of member ids, from 0. */
    final int index;

    final String memberId;
    final PartitionAssignor.Member member;

    /** How many partitions it has so far. */
    int load;

    /** Whether its partitions differ from its previous target. */
    boolean changed;

    private int[] partitions = {};
    private int size;

    ConsumerSlot(int index, String memberId, PartitionAssignor.Member member) {
        this.index = index;
        this.memberId = memberId;
        this.member = member;
    }

    /** Adds the partition to its target. Partitions must be added in ascending order. */
    void add(int partition) {
        if (size == partitions.length) {
            partitions = Arrays.copyOf(partitions, Math.max(load, 2 * size));
        }
        partitions[size++] = partition;
    }

    /** The partitions that were added. */
    Partitions<UUID> target(PartitionTable table) {
        List<UUID> topics = new ArrayList<>();
        List<PartitionNumbers> numbers = new ArrayList<>();
        int[] some = new int[size];
        int count = 0;
        for (int place = 0; place < size; place++) {
            int topic = table.topicOf(partitions[place]);
            some[count++] = table.numberOf(partitions[place]);
            if (place + 1 == size || table.topicOf(partitions[place + 1]) != topic) {
                topics.add(table.topicId(topic));
                numbers.add(PartitionNumbers.ofAscending(some, count));
                count = 0;
            }
        }
        return Partitions.ofAscending(topics, numbers);
    }
}
