package io.muster.core.message;

import io.muster.core.collection.Partitions;
import io.muster.core.collection.SafeCopies;
import io.muster.core.value.classic.ClassicProfile;
import io.muster.core.value.classic.Migration;
import io.muster.core.value.steering.CountedTopics;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Facts about a consumer group. */
public sealed interface ConsumerGroupRecord extends GroupRecord {
    /** The group exists and has this epoch and target assignment epoch. */
    record GroupSet(int groupEpoch, int assignmentEpoch, long assignedAtMillis) implements ConsumerGroupRecord {}

    /**
     * What the group has subscribed to since its {@code consumer.start.offset} has been {@code earliest} or {@code latest}. It outlasts the members.
     *
     * @param sinceMillis when its first member ran with that config; milliseconds since 1970
     */
    record SubscriptionsSet(long sinceMillis, SortedSet<String> topics, SortedSet<String> patterns)
            implements ConsumerGroupRecord {
        /** Of a group without that config. */
        public static final SubscriptionsSet NONE = new SubscriptionsSet(-1, new TreeSet<>(), new TreeSet<>());

        public SubscriptionsSet {
            topics = SafeCopies.sortedSetOf(topics);
            patterns = SafeCopies.sortedSetOf(patterns);
        }

        public boolean isNone() {
            return sinceMillis < 0;
        }
    }

    /** The counts outlast the members. */
    record PartitionCountsSet(CountedTopics counts) implements ConsumerGroupRecord {}

    /** The metadata that a member reported. */
    record MemberSet(
            Details details,
            List<String> subscribedTopicNames,
            String subscribedTopicRegex,
            @Nullable String serverAssignor,
            @Nullable ClassicProfile classic)
            implements ConsumerGroupRecord, MemberProfile {
        public MemberSet {
            subscribedTopicNames = List.copyOf(subscribedTopicNames);
        }

        /** A member of the consumer protocol. */
        public MemberSet(
                Details details,
                List<String> subscribedTopicNames,
                String subscribedTopicRegex,
                @Nullable String serverAssignor) {
            this(details, subscribedTopicNames, subscribedTopicRegex, serverAssignor, null);
        }

        /** The same profile with other details. */
        public MemberSet withDetails(Details next) {
            return new MemberSet(next, subscribedTopicNames, subscribedTopicRegex, serverAssignor, classic);
        }
    }

    /** Replaces the state of the group's migration from or to the classic protocol. */
    record MigrationSet(Migration migration) implements ConsumerGroupRecord {}

    /** The member is gone, with its target and current assignment. */
    record MemberRemoved(String memberId) implements ConsumerGroupRecord, GroupRecord.OfRemoval {}

    /** The topics that match a pattern and that the resolving member is allowed to describe. */
    record PatternResolved(String pattern, SortedSet<String> topics) implements ConsumerGroupRecord {
        public PatternResolved {
            topics = Collections.unmodifiableSortedSet(new TreeSet<>(topics));
        }
    }

    /** Nobody subscribes by the pattern any more. */
    record PatternForgotten(String pattern) implements ConsumerGroupRecord {}

    /**
     * Every member has reached this epoch, even if its own record has an earlier one (ADR 26).
     *
     * @param previousEpoch that of the record which this one replaces; 0 if there was none
     */
    record ReconciledSet(int epoch, int previousEpoch) implements ConsumerGroupRecord {}

    /** The member's target assignment. */
    record TargetSet(String memberId, Partitions<UUID> partitions)
            implements ConsumerGroupRecord, GroupRecord.OfMember {}

    /**
     * The member's epoch and current assignment.
     *
     * @param heldSince its assigned and revoking partitions, by the member epoch at which it received them (KIP-1251)
     */
    record CurrentSet(
            String memberId,
            int memberEpoch,
            int previousMemberEpoch,
            Partitions<UUID> assigned,
            Partitions<UUID> pendingRevocation,
            SortedMap<Integer, Partitions<UUID>> heldSince)
            implements ConsumerGroupRecord, CurrentAssignment {
        public CurrentSet {
            heldSince = Collections.unmodifiableSortedMap(new TreeMap<>(heldSince));
        }

        /** The empty assignment of a joining member. */
        public static CurrentSet atJoin(String memberId) {
            return new CurrentSet(memberId, 0, 0, Partitions.none(), Partitions.none(), new TreeMap<>());
        }

        /** The same assignment at other epochs. */
        public CurrentSet withEpochs(int epoch, int previousEpoch) {
            return new CurrentSet(memberId, epoch, previousEpoch, assigned, pendingRevocation, heldSince);
        }

        @Override
        public boolean isRevoking() {
            return !pendingRevocation.isEmpty();
        }

        @Override
        public boolean isEmpty() {
            return assigned.isEmpty() && pendingRevocation.isEmpty();
        }

        @Override
        public CurrentSet afterTemporaryLeave() {
            return new CurrentSet(
                    memberId,
                    MemberHeartbeat.TEMPORARY_LEAVE_EPOCH,
                    previousMemberEpoch,
                    assigned,
                    Partitions.none(),
                    heldSince);
        }
    }
}
