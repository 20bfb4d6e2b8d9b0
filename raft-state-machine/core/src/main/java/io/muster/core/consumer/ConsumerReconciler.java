package io.muster.core.consumer;

import io.muster.core.collection.Partitions;
import io.muster.core.group.Disconnects;
import io.muster.core.group.GroupValidation;
import io.muster.core.group.MemberSteps;
import io.muster.core.message.Arrival;
import io.muster.core.message.BrokerQuestion;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.ConsumerGroupRecord.CurrentSet;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.Response.ConsumerHeartbeatResponse;
import io.muster.core.migration.Downgrade;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.UnconfirmedAssignments;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Moves members towards their targets, whichever protocol they speak. */
record ConsumerReconciler(ClaimRules claims) {
    /** Answers one heartbeat, or leaves it to wait for a partition that is about to be free. */
    void answer(GroupDraft draft, int index, Arrival arrival, ConsumerHeartbeat heartbeat) {
        Optional<ConsumerMember> found = ConsumerGroup.of(draft).members().find(heartbeat.memberId());
        if (found.isEmpty()) {
            draft.reply(index, GroupValidation.unknownMember(draft, heartbeat.memberId()));
            return;
        }
        ConsumerMember before = UnstoredSteps.catchUp(draft, found.get(), heartbeat.memberEpoch());
        // A further step would forget the epoch that the member still has, and this response may be lost too.
        PartitionReconciliation.Step step = heartbeat.repeated() && heartbeat.memberEpoch() < before.epoch()
                ? new PartitionReconciliation.Step(before.current(), false)
                : next(draft, before, ownedBy(before, heartbeat));
        boolean waits = step.withheld()
                && arrival.mayWait()
                && !Disconnects.shortensHeartbeatInterval(draft)
                && MemberSteps.mayHold(draft, heartbeat)
                && !heartbeat.joins()
                && hasSameProfileAsBefore(draft, before);
        waits |= arrival.mayWait() && awaitsOffsets(draft, heartbeat, before, step.current());
        ConsumerMember member = waits ? before : UnstoredSteps.takeIfUnstored(draft, before, step.current());
        if (MemberSteps.take(draft, index, member, step.current(), waits)) {
            UnconfirmedAssignments.onHeartbeat(
                    draft,
                    before,
                    before.current().assigned(),
                    step.current().assigned(),
                    heartbeat.ownedPartitions(),
                    partitions -> NamedPartitions.of(draft).named(partitions).active());
            draft.reply(index, answer(draft, heartbeat, before, step.current()));
        }
    }

    /**
     * What the heartbeat proves that the member owns; null if it proves nothing. Until librdkafka knows the topics of its first assignment, it
     * lists no partitions. It takes them up all the same, and reads them until it has been told to revoke them.
     */
    private static @Nullable Partitions<UUID> ownedBy(ConsumerMember member, ConsumerHeartbeat heartbeat) {
        Partitions<UUID> listed = heartbeat.ownedPartitions();
        boolean followsJoin = !heartbeat.joins() && member.current().previousMemberEpoch() == 0;
        return followsJoin && listed != null && listed.isEmpty() ? null : listed;
    }

    /**
     * Whether a join would get nothing until the offsets are checked, which takes far less than a heartbeat interval. The member is stored
     * already, so the join is decided again as after a lost response. Version 0 would repeat it under a new id.
     */
    private static boolean awaitsOffsets(
            GroupDraft draft, ConsumerHeartbeat heartbeat, ConsumerMember member, CurrentSet next) {
        return heartbeat.joins()
                && heartbeat.apiVersion() > 0
                && next.isEmpty()
                && !member.target().filter(UsableOffsets.waiting(draft)).isEmpty();
    }

    private static ConsumerHeartbeatResponse answer(
            GroupDraft draft, ConsumerHeartbeat heartbeat, ConsumerMember before, CurrentSet after) {
        boolean sendsAssignment = heartbeat.joins()
                || heartbeat.isFull()
                || heartbeat.repeated()
                || !after.assigned().equals(before.current().assigned());
        return new ConsumerHeartbeatResponse(
                after.memberId(),
                after.memberEpoch(),
                Disconnects.heartbeatIntervalMillis(draft),
                sendsAssignment ? after.assigned() : null,
                BrokerQuestion.nonEmpty(new BrokerQuestion.ResolvePatterns(PatternSubscriptions.toResolve(draft))));
    }

    /** @param owned what the member says it owns; null if it did not say */
    PartitionReconciliation.Step next(GroupDraft draft, ConsumerMember found, @Nullable Partitions<UUID> owned) {
        return next(draft, found, owned, ConsumerGroup.of(draft).assignmentEpoch());
    }

    /** @param epoch the member's epoch after the step, unless it must revoke first */
    PartitionReconciliation.Step next(
            GroupDraft draft, ConsumerMember found, @Nullable Partitions<UUID> owned, int epoch) {
        ConsumerMember member = withEffectiveTarget(draft, found);
        if (member.epoch() == epoch && member.isReconciledTo(epoch)) {
            return new PartitionReconciliation.Step(member.current(), false);
        }
        return new PartitionReconciliation(
                        member.current(),
                        member.target(),
                        epoch,
                        owned,
                        unavailable(draft, member.id()),
                        mayTake(draft, member.id()),
                        subscribed(draft, member))
                .next();
    }

    /** Tests, by topic id and number, whether another member has a partition, or it waits for a usable offset. */
    static BiPredicate<UUID, Integer> unavailable(GroupDraft draft, String memberId) {
        return RecreatedTopics.heldByOthers(draft, memberId).or(UsableOffsets.waiting(draft));
    }

    /** Tests, by topic id and partition number, whether this member may take a partition: nobody else can commit it any more. */
    BiPredicate<UUID, Integer> mayTake(GroupDraft draft, String memberId) {
        Map<UUID, String> names = NamedPartitions.topicNames(draft);
        return (topicId, partition) -> {
            String name = names.get(topicId);
            return name == null
                    || (!draft.memory().deletedTopics().unchecked().contains(name, partition)
                            && claims.mayHandOver(draft, new TopicPartition(name, partition), memberId));
        };
    }

    /** The member with its effective target. */
    ConsumerMember withEffectiveTarget(GroupDraft draft, ConsumerMember member) {
        if (!claims.mayKeep(draft) || Downgrade.isUnderWay(draft)) {
            return new ConsumerMember(member.profile(), member.current(), Partitions.none());
        }
        ConsumerGroup group = ConsumerGroup.of(draft);
        return group.assignmentEpoch() < group.groupEpoch() || group.members().awaitsPattern(member.profile())
                ? asSubscribed(draft, member)
                : member;
    }

    /** Whether the member was in the group before this decision, and its profile is unchanged. */
    static boolean hasSameProfileAsBefore(GroupDraft draft, ConsumerMember member) {
        return ConsumerGroup.of(draft.before())
                .members()
                .find(member.id())
                .filter(old -> old.profile().equals(member.profile()))
                .isPresent();
    }

    /** The member with its target limited to its current subscription. */
    private static ConsumerMember asSubscribed(GroupDraft draft, ConsumerMember member) {
        Predicate<UUID> subscribed = subscribed(draft, member);
        Partitions<UUID> target = member.target().filter((topic, partition) -> subscribed.test(topic));
        return new ConsumerMember(member.profile(), member.current(), target);
    }

    /** Tests, by topic id, whether a topic exists and the member subscribes to it. */
    private static Predicate<UUID> subscribed(GroupDraft draft, ConsumerMember member) {
        Map<UUID, String> names = NamedPartitions.topicNames(draft);
        ConsumerMembers members = ConsumerGroup.of(draft).members();
        return topicId -> {
            String name = names.get(topicId);
            return name != null && members.subscribesTo(member.profile(), name);
        };
    }
}
