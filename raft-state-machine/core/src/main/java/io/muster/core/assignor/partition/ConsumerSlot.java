package io.muster.core.assignor.partition;

import io.muster.core.collection.PartitionsBuilder;
import java.util.Comparator;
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

    /** The number of its subscription in the table. */
    final int subscription;

    /** The number of its rack in the table, or {@link PartitionTable#NO_RACK}. */
    final int rack;

    /** How many partitions it has so far. */
    int load;

    /** Whether its partitions differ from its previous target. */
    boolean changed;

    /** Its new target, if that has changed. */
    final PartitionsBuilder<UUID> target = new PartitionsBuilder<>();

    ConsumerSlot(int index, String memberId, PartitionAssignor.Member member, int subscription, int rack) {
        this.index = index;
        this.memberId = memberId;
        this.member = member;
        this.subscription = subscription;
        this.rack = rack;
    }
}
