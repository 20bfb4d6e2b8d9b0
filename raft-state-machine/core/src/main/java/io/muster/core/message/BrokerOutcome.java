package io.muster.core.message;

import io.muster.core.limit.RefusalCause;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.ClaimSubscription;
import io.muster.core.value.claim.OffsetsDigest;
import io.muster.core.value.classic.ClassicGroup;
import io.muster.core.value.steering.PartitionOffsets;
import io.muster.core.value.steering.PrecedingRecords;
import java.util.List;
import java.util.Optional;

/** The upstream cluster's answer to a {@link BrokerOperation}. */
public sealed interface BrokerOutcome {
    /** Whether the operation is over; if not, another outcome follows. */
    default boolean isFinal() {
        return !(this instanceof Vacant || this instanceof Locked);
    }

    /** The group is empty upstream and has these offsets. The join is deferred, so other clients can still join. */
    record Vacant(OffsetsDigest offsets) implements BrokerOutcome {}

    /**
     * Upstream lists our member but has not answered the join yet. Other clients can no longer join.
     *
     * @param offsets the group's offsets, read after that, if the join was deferrable
     */
    record Locked(OffsetsDigest offsets) implements BrokerOutcome {
        public Locked() {
            this(OffsetsDigest.UNKNOWN);
        }
    }

    /**
     * Our member has joined and synced, so the claim is durable. As the outcome of {@link BrokerOperation.Prioritize}, the broker only
     * lists the member, and the identity is provisional.
     *
     * @param sessionTimeoutMillis the longest session timeout that the broker accepted
     * @param inPlace whether this replaced an existing member of ours; if not, other clients could have joined before
     * @param offsets the group's offsets, read after the join, if it was deferrable
     * @param assigned whether the claim's assignment names the partitions that the join asked for
     * @param coverage how the claim's subscription compares with the join's
     */
    record Joined(
            ClaimIdentity identity,
            int sessionTimeoutMillis,
            boolean inPlace,
            OffsetsDigest offsets,
            boolean assigned,
            ClaimSubscription.Coverage coverage)
            implements BrokerOutcome {
        /** Says nothing of the assignment and the subscription. */
        public Joined(ClaimIdentity identity, int sessionTimeoutMillis, boolean inPlace, OffsetsDigest offsets) {
            this(identity, sessionTimeoutMillis, inPlace, offsets, false, ClaimSubscription.Coverage.UNKNOWN);
        }
        /** Joined without reading the offsets. */
        public Joined(ClaimIdentity identity, int sessionTimeoutMillis, boolean inPlace) {
            this(identity, sessionTimeoutMillis, inPlace, OffsetsDigest.UNKNOWN);
        }

        /** Joined a group in which we had no member. */
        public Joined(ClaimIdentity identity, int sessionTimeoutMillis) {
            this(identity, sessionTimeoutMillis, false);
        }

        /** Whether the same member has got a later generation, so that it never left and the earlier identity is refused. */
        public boolean completes(ClaimIdentity provisional) {
            return identity.memberId().equals(provisional.memberId())
                    && identity.generation() > provisional.generation();
        }

        public Joined withOffsets(OffsetsDigest read) {
            return new Joined(identity, sessionTimeoutMillis, inPlace, read, assigned, coverage);
        }
    }

    /**
     * Every commit with an older identity is refused from now on.
     *
     * @param inPlace whether this replaced an existing member of ours; if not, other clients could have joined before
     * @param ownRebalances how many of the latest generations the claim began itself, with no other member in between
     * @param assigned whether the claim's assignment names the partitions that the fence asked for
     * @param coverage how the claim's subscription compares with the fence's
     */
    record Fenced(
            ClaimIdentity identity,
            boolean inPlace,
            int ownRebalances,
            boolean assigned,
            ClaimSubscription.Coverage coverage)
            implements BrokerOutcome {
        /** The fence needed no rebalance. Says nothing of the subscription. */
        public Fenced(ClaimIdentity identity, boolean inPlace) {
            this(identity, inPlace, 0, true, ClaimSubscription.Coverage.UNKNOWN);
        }

        /** Our member was replaced. */
        public Fenced(ClaimIdentity identity) {
            this(identity, true);
        }

        /**
         * Whether the group has had no other member since {@code earlier} was issued. Joins and leaves raise the generation; a static
         * replacement does not. A replacement alone proves nothing: a late fence of ours may have recreated our member after others left.
         */
        public boolean continues(ClaimIdentity earlier) {
            int rebalances = identity.generation() - earlier.generation();
            return rebalances >= (inPlace ? 0 : 1) && rebalances <= ownRebalances;
        }
    }

    record HeartbeatOk() implements BrokerOutcome {}

    record Left() implements BrokerOutcome {}

    /** Neither the group nor its offsets exist upstream. */
    record Absent() implements BrokerOutcome {}

    /**
     * The group or its offsets still exist upstream, or a transaction that {@link BrokerOperation.FenceProducer} has left open. Only a
     * check that finds users sets the fields.
     *
     * @param vacantWith the group's offsets; unknown unless it is an empty classic group
     * @param listsClaim whether it has a member with our instance id
     */
    record Present(OffsetsDigest vacantWith, boolean listsClaim) implements BrokerOutcome {
        public Present() {
            this(OffsetsDigest.UNKNOWN, false);
        }
    }

    /**
     * The group has other members upstream, or another Muster cluster claims it.
     *
     * @param cause for the joins that are refused because of it
     */
    record OwnedElsewhere(Occupants occupants, String detail, RefusalCause cause) implements BrokerOutcome {
        public OwnedElsewhere(Occupants occupants, String detail) {
            this(
                    occupants,
                    detail,
                    occupants == Occupants.OTHER_CLUSTER ? RefusalCause.Other.FOREIGN_CLAIM : RefusalCause.Other.NONE);
        }
    }

    /** What gateways have seen of a classic group. */
    record Observed(ObservedGroup group) implements BrokerOutcome {}

    /** The classic group can be upgraded. */
    record Convertible(ClassicGroup group) implements BrokerOutcome {}

    /** The outcomes of reading and setting offsets. */
    sealed interface OfSeek extends BrokerOutcome {}

    /** @param partitions ordered by topic and number */
    record OffsetsRead(List<PartitionOffsets> partitions, Optional<PrecedingRecords> preceding) implements OfSeek {
        public OffsetsRead(List<PartitionOffsets> partitions) {
            this(partitions, Optional.empty());
        }

        public OffsetsRead {
            partitions = List.copyOf(partitions);
        }
    }

    /** The broker has stored all offsets. */
    record OffsetsSet() implements OfSeek {}

    /** The brokers have refused for a reason that a repetition would not overcome. Some offsets may have been stored. */
    record OffsetsRefused(String detail) implements OfSeek {}

    /** The kind of members that a group has upstream. It determines the error message for a refused join. */
    enum Occupants {
        /** The claim of a Muster cluster of another name, or consumers of which nothing more is known. */
        CONSUMERS,
        /** The claim of another Muster cluster of the same name, which may be gone. */
        OTHER_CLUSTER,
        /** Classic consumers, whose group Muster may be able to upgrade. */
        CLASSIC_CONSUMERS,
        /** Classic consumers whose group cannot be upgraded. The detail says why, as the end of a sentence. */
        UNCONVERTIBLE_CONSUMERS,
        /** The threads of a Kafka Streams application with the classic protocol. The detail names its instances. */
        CLASSIC_STREAMS,
        /** Members of a classic group that speak another protocol, for example Connect workers. */
        OTHER_CLASSIC_MEMBERS,
        /** The group is not a classic group. */
        OTHER_TYPE
    }

    /**
     * Upstream no longer accepts our identity.
     *
     * @param gone whether upstream has no member of ours at all, so that other clients can join
     */
    record Lost(String detail, boolean gone) implements BrokerOutcome {
        /** The group may still have a member of ours, with another identity. */
        public Lost(String detail) {
            this(detail, false);
        }
    }

    /** Upstream's coordinator could not be reached or answered with a retriable error; the operation may have happened. */
    record Unavailable(String detail) implements BrokerOutcome {}
}
