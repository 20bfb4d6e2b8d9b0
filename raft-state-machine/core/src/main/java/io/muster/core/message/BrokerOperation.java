package io.muster.core.message;

import io.muster.core.collection.Partitions;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.ClaimSubscription;
import io.muster.core.value.claim.TransactionalProducer;
import io.muster.core.value.classic.ClassicMembers;
import io.muster.core.value.steering.OffsetMove;
import io.muster.core.value.steering.PartitionOffsets;
import io.muster.core.value.steering.PartitionScope;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a shard's leader has a gateway do for a group at the brokers, as Muster's own principal: the steps of the claim and of a migration,
 * reading and setting offsets, and producer fences. Its wire form keeps the name {@code Wire.ClaimOperation}, which releases have published.
 */
public sealed interface BrokerOperation {
    /** Whether it enters a group anew, and so may wait for the broker's initial rebalance delay. */
    default boolean isFirstJoin() {
        return this instanceof Join || this instanceof TakeOver;
    }

    /**
     * Joins the group. Reports {@link BrokerOutcome.Locked} as soon as upstream lists the member, then {@link BrokerOutcome.Joined}.
     *
     * @param deferrable whether members may be served before the join. If the group is empty upstream, a deferrable join reports
     *     {@link BrokerOutcome.Vacant} instead of {@link BrokerOutcome.Locked} and queues behind the urgent joins
     * @param partitionCounts by topic, what the claim's first assignment shall name
     * @param subscription what the claim shall subscribe to, besides the topics that the group has offsets of
     * @param pastGeneration one that the group has had upstream, from which on a provisional identity is searched for; 0 if none is known
     */
    record Join(
            int sessionTimeoutMillis,
            boolean deferrable,
            SortedMap<String, Integer> partitionCounts,
            ClaimSubscription subscription,
            int pastGeneration)
            implements BrokerOperation {
        public Join {
            partitionCounts = Collections.unmodifiableSortedMap(new TreeMap<>(partitionCounts));
        }

        /** Leaves it to a fence to name the group's topics. */
        public Join(int sessionTimeoutMillis, boolean deferrable) {
            this(sessionTimeoutMillis, deferrable, Collections.emptySortedMap(), ClaimSubscription.NONE, 0);
        }
        /** A join that members wait for. */
        public Join(int sessionTimeoutMillis) {
            this(sessionTimeoutMillis, false);
        }
    }

    /**
     * Moves the group's deferred join ahead of the other deferred joins. While that join waits for the broker's initial rebalance delay, this
     * may report {@link BrokerOutcome.Joined} with a provisional identity, under which the broker takes commits until the join ends (ADR 5).
     * It reports nothing else.
     */
    record Prioritize() implements BrokerOperation {}

    /**
     * Replaces our static member by a JoinGroup with its instance id and an empty member id. Reports {@link BrokerOutcome.Fenced}.
     *
     * @param replaced the identity that becomes invalid; it also matches a report to this fence
     * @param partitionCounts by topic, what the claim's assignment shall name; empty to leave the assignment as it is
     * @param subscription the topics whose offsets the claim must keep
     * @param dropsOthers whether the offsets of all other topics may expire
     */
    record Fence(
            ClaimIdentity replaced,
            int sessionTimeoutMillis,
            SortedMap<String, Integer> partitionCounts,
            ClaimSubscription subscription,
            boolean dropsOthers)
            implements BrokerOperation {
        public Fence {
            partitionCounts = Collections.unmodifiableSortedMap(new TreeMap<>(partitionCounts));
        }

        /** Leaves the claim's assignment and subscription as they are. */
        public Fence(ClaimIdentity replaced, int sessionTimeoutMillis) {
            this(replaced, sessionTimeoutMillis, Collections.emptySortedMap(), ClaimSubscription.NONE, false);
        }
    }

    /** Keeps the session alive. */
    record Heartbeat(ClaimIdentity identity) implements BrokerOperation {}

    /**
     * Leaves the upstream group.
     *
     * @param successors the classic members that wait to join it
     */
    record Leave(ClaimIdentity identity, ClassicMembers successors) implements BrokerOperation {
        /** Leaves the group empty. */
        public Leave(ClaimIdentity identity) {
            this(identity, ClassicMembers.NONE);
        }
    }

    /**
     * Checks whether an unclaimed group still exists upstream. Reports {@link BrokerOutcome.Absent} or
     * {@link BrokerOutcome.Present}.
     *
     * @param askedAtMillis the leader's monotonic time; it matches a report to this check
     * @param findsUsers whether the outcome shall have what shows who uses the group
     */
    record CheckExistence(long askedAtMillis, boolean findsUsers) implements BrokerOperation {}

    /**
     * Asks every gateway what it has seen of a classic group. Reports {@link BrokerOutcome.Observed}.
     *
     * @param cause who wants the group upgraded, for the history
     * @param intercepts whether a gateway's answer also says that it passes none of the group's requests any more
     */
    record AskGateways(String cause, boolean intercepts) implements BrokerOperation {}

    /**
     * Describes a classic group upstream, and adds what the gateways have seen. Reports {@link BrokerOutcome.Convertible}, or
     * {@link BrokerOutcome.OwnedElsewhere} with the reason why it is not.
     *
     * @param maxSize the most members that a consumer group may have
     * @param adopts whether the group may be empty, must be stable, and must use only assignors that Muster knows
     */
    record ReadMembers(AskGateways asked, ObservedGroup observed, int maxSize, boolean adopts)
            implements BrokerOperation {}

    /**
     * Removes these classic members upstream, and goes on as a {@link Join} that members wait for. It reports
     * {@link BrokerOutcome.Locked} only if it has to wait for the broker's initial rebalance delay.
     *
     * @param protocols the assignors of one of the members
     */
    record TakeOver(int sessionTimeoutMillis, List<GroupCommand.MemberKey> members, List<String> protocols)
            implements BrokerOperation {
        public TakeOver {
            members = List.copyOf(members);
            protocols = List.copyOf(protocols);
        }
    }

    /**
     * Reads a group's offsets, and those of its partitions' logs. Reports {@link BrokerOutcome.OffsetsRead} or {@link BrokerOutcome.OffsetsRefused}.
     *
     * @param seekId matches a report to its seek, or to its check of start offsets
     * @param scope all partitions stands for the topics that the group has offsets of
     * @param timestampMillis the time to look up; {@link PartitionOffsets#NONE} for none
     * @param requireStable whether it fails while an open transaction has an offset of the partitions
     * @param skippedOffset the record whose preceding ones are counted, in the scope's only partition; {@link PartitionOffsets#NONE} for none
     * @param searchMillis how long the brokers may search for the time, or a quota may delay the count; 0 for the default
     * @param bestEffort whether only partitions that are not known to have a usable commit are wanted, with {@link PartitionOffsets#NONE}
     *     where they cannot be read. The scope must name single partitions. The time then only tells of each topic whether it has had an
     *     older record: if not, or if the search fails, it is found at offset 0
     */
    record ReadOffsets(
            String seekId,
            PartitionScope scope,
            long timestampMillis,
            boolean requireStable,
            long skippedOffset,
            int searchMillis,
            boolean bestEffort)
            implements BrokerOperation {
        /** For partitions that are about to get a first commit. */
        public static ReadOffsets stable(PartitionScope scope) {
            return new ReadOffsets("", scope, PartitionOffsets.NONE, true, PartitionOffsets.NONE, 0, false);
        }

        /** For finding those partitions. */
        public static ReadOffsets current(PartitionScope scope, boolean bestEffort) {
            return new ReadOffsets("", scope, PartitionOffsets.NONE, false, PartitionOffsets.NONE, 0, bestEffort);
        }
    }

    /**
     * Commits a seek's offsets with the claim's identity. Reports {@link BrokerOutcome.OffsetsSet} or {@link BrokerOutcome.OffsetsRefused}.
     *
     * @param keepsMetadata whether each offset gets the metadata of the one that it replaces
     * @param truncated the partitions that go back to where their log diverges, and so keep their commit's leader epoch
     */
    record SetOffsets(
            ClaimIdentity identity, List<OffsetMove> moves, boolean keepsMetadata, Partitions<String> truncated)
            implements BrokerOperation {
        public SetOffsets {
            moves = List.copyOf(moves);
        }

        public SetOffsets(ClaimIdentity identity, List<OffsetMove> moves, boolean keepsMetadata) {
            this(identity, moves, keepsMetadata, Partitions.none());
        }
    }

    /**
     * Aborts the open transaction of a removed member. Reports {@link BrokerOutcome.Absent} if the member has none any more, and
     * {@link BrokerOutcome.Present} if the gateway cannot tell whose the open transaction is.
     */
    record FenceProducer(TransactionalProducer producer) implements BrokerOperation {}
}
