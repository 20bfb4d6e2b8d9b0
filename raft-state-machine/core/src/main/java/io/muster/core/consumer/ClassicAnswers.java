package io.muster.core.consumer;

import io.muster.core.collection.Partitions;
import io.muster.core.group.GroupValidation;
import io.muster.core.group.HoldUps;
import io.muster.core.group.MemberRemoval;
import io.muster.core.group.MemberTimers;
import io.muster.core.message.Arrival;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.ConsumerGroupRecord.CurrentSet;
import io.muster.core.message.Response;
import io.muster.core.migration.AdoptionPhase;
import io.muster.core.migration.Downgrade;
import io.muster.core.state.AdoptionMemory;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.KnownTopics;
import io.muster.core.value.GroupError;
import io.muster.core.value.TimerKey;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Answers a valid request of a classic member (ADR 34). JoinGroup takes one step of reconciliation, and its generation is the member
 * epoch. SyncGroup gives the assignment. Heartbeat asks for a rejoin only if that would change the assignment, or
 * if the member or Muster needs to learn something from it.
 *
 * @param index the arrival's place in the decision
 * @param fired the timers that the decision handles
 */
record ClassicAnswers(ConsumerReconciler steps, GroupDraft draft, int index, Arrival arrival, Set<TimerKey> fired) {
    /** The clients' default heartbeat interval. A member that takes longer to give its partitions up is probably busy. */
    private static final int PARTIAL_SYNC_MILLIS = 3_000;

    /** Replies, or leaves the request to wait for a partition that is about to be free. */
    void answer(ClassicCommand command) {
        if (draft.findMember(command.memberId()).filter(GroupMember::isClassic).isEmpty()) {
            draft.reply(index, GroupValidation.unknownMember(draft, command.memberId()));
            return;
        }
        Optional<Response> response = switch (command) {
            case ClassicCommand.Heartbeat heartbeat -> answerHeartbeat(heartbeat);
            case ClassicCommand.Join join -> answerJoin(join);
            case ClassicCommand.Sync sync -> answerSync(sync);
        };
        response.ifPresentOrElse(answer -> draft.reply(index, answer), () -> draft.await(index));
    }

    private Optional<Response> answerJoin(ClassicCommand.Join join) {
        ConsumerMember member = member(join);
        Partitions<UUID> owned = owned(join.subscription().owned(), member);
        if (Downgrade.isUnderWay(draft) && owned.intersect(member.held()).isEmpty()) {
            MemberRemoval.forget(draft, member);
            return Optional.of(new Response.JoinUpstream(false));
        }
        PartitionReconciliation.Step step = steps.next(draft, member, owned);
        if (step.withheld() && arrival.mayWait() && ConsumerReconciler.hasSameProfileAsBefore(draft, member)) {
            return Optional.empty();
        }
        if (!step.current().equals(member.current())) {
            draft.emit(step.current());
            HoldUps.onRevocationEnd(draft, member);
        }
        ClassicLeaders.setSynced(draft, member, false);
        int epoch = step.current().memberEpoch();
        MemberTimers.armSession(draft, member.id(), epoch);
        draft.arm(new TimerKey(TimerKey.Kind.SYNC, member.id()), rebalanceTimeoutMillis(member), epoch);
        // A member that says it owns partitions goes on reading them until it has an assignment.
        boolean awaitsPartitions = AdoptionPhase.of(draft).isHeld()
                && join.subscription().owned().isEmpty()
                && step.current().isEmpty()
                && expectsMore(member, step.current());
        return Optional.of(new Response.ClassicJoined(
                epoch, ConsumerGroup.of(draft).members().classic().leaderId(), awaitsPartitions));
    }

    /** The group forgets the name of a topic that nobody subscribes to, or that was created again. The member may still mean that topic. */
    private Partitions<UUID> owned(Partitions<String> reported, ConsumerMember member) {
        KnownTopics topics = KnownTopics.of(draft);
        Partitions<UUID> owned = topics.byId(reported);
        Set<UUID> held = member.held().byKey().keySet();
        if (reported.byKey().keySet().stream()
                .noneMatch(name ->
                        topics.isUnknown(name) || draft.memory().deletedTopics().hasReplaced(name, held::contains))) {
            return owned;
        }
        Map<UUID, String> names = NamedPartitions.topicNames(draft);
        return owned.plus(member.held().filter((topic, partition) -> !names.containsKey(topic)));
    }

    private Optional<Response> answerSync(ClassicCommand.Sync sync) {
        ConsumerMember member = member(sync);
        ClassicLeaders.setSynced(draft, member, true);
        if ((Downgrade.isUnderWay(draft) || hasSurplus(member))
                && !member.current().isRevoking()) {
            return Optional.of(toRejoin(member));
        }
        if (member.held().isEmpty()) {
            // It has nothing to read, and would hear of a free partition only with its next heartbeat.
            CurrentSet next =
                    steps.next(draft, member, Partitions.none(), member.epoch()).current();
            if (waitsForMore(member, next)) {
                return Optional.empty();
            }
            if (!next.isEmpty()) {
                draft.emit(next);
                member = member(sync);
            }
        }
        Map<UUID, String> names = NamedPartitions.topicNames(draft);
        Map<String, SortedSet<Integer>> byName = new TreeMap<>();
        member.current()
                .assigned()
                .byKey()
                .forEach((id, numbers) ->
                        Optional.ofNullable(names.get(id)).ifPresent(name -> byName.put(name, numbers)));
        return Optional.of(new Response.ClassicSynced(
                Partitions.copyOf(byName), member.classic().version()));
    }

    private Optional<Response> answerHeartbeat(ClassicCommand.Heartbeat heartbeat) {
        ConsumerMember member = member(heartbeat);
        if (Downgrade.isUnderWay(draft) || member.current().isRevoking()) {
            return Optional.of(toRejoin(member));
        }
        if (hasSurplus(member)) {
            // A busy member rejoins late. Until then, the pending revocation shows what it holds up.
            draft.emit(steps.next(draft, member, null).current());
        } else if (!lacksFreePartition(member)) {
            // It may have missed a request to rejoin that no longer holds.
            draft.cancel(new TimerKey(TimerKey.Kind.JOIN, member.id()));
            // A join also tells what the broker could not describe. No partition waits for these joins, so they have no
            // deadline.
            boolean rejoins = member.classic().isGuessed()
                    || (AdoptionPhase.of(draft).isHeld() && ClassicLeaders.mustRejoin(draft, member))
                    || mayHaveMissedTopic(member);
            return Optional.of(rejoins ? mustRejoin(member) : new Response.Done());
        }
        return Optional.of(toRejoin(member));
    }

    /** Another member's pattern may have found a topic. A client looks its own pattern up again before it rejoins. */
    private boolean mayHaveMissedTopic(ConsumerMember member) {
        AdoptionMemory.FoundTopic found = draft.memory().adoption().found();
        ConsumerGroup group = ConsumerGroup.of(draft);
        return member.epoch() < found.groupEpoch()
                && found.groupEpoch() <= group.assignmentEpoch()
                && !group.members().subscribesTo(member.profile(), found.name());
    }

    private boolean expectsMore(ConsumerMember member, CurrentSet free) {
        return !free.hasReached(targetOf(member))
                || draft.memory().largeTarget().computingEpoch() != 0
                || ClassicStartDelay.isRunning(draft.group(), draft.memory());
    }

    private boolean waitsForMore(ConsumerMember member, CurrentSet free) {
        TimerKey timer = new TimerKey(TimerKey.Kind.PARTIAL_SYNC, member.id());
        boolean waits = arrival.mayWait() && !fired.contains(timer) && expectsMore(member, free);
        if (waits && !free.isEmpty()) {
            draft.armUnlessArmed(timer, PARTIAL_SYNC_MILLIS, member.epoch());
        }
        return waits;
    }

    private Partitions<UUID> targetOf(ConsumerMember member) {
        return steps.withEffectiveTarget(draft, member).target();
    }

    private boolean hasSurplus(ConsumerMember member) {
        return !targetOf(member).containsAll(member.current().assigned());
    }

    private boolean lacksFreePartition(ConsumerMember member) {
        Partitions<UUID> lacking = targetOf(member).minus(member.current().assigned());
        return !lacking.isEmpty()
                && !lacking.filter(ConsumerReconciler.unavailable(draft, member.id())
                                .negate())
                        .isEmpty();
    }

    private Response toRejoin(ConsumerMember member) {
        draft.armUnlessArmed(
                new TimerKey(TimerKey.Kind.JOIN, member.id()), rebalanceTimeoutMillis(member), member.epoch());
        return mustRejoin(member);
    }

    private static Response mustRejoin(ConsumerMember member) {
        return new Response.Refused(GroupError.REBALANCE_IN_PROGRESS, "Member " + member.id() + " must rejoin.");
    }

    private static int rebalanceTimeoutMillis(ConsumerMember member) {
        return Math.max(0, member.profile().rebalanceTimeoutMillis());
    }

    private ConsumerMember member(ClassicCommand command) {
        return ConsumerGroup.of(draft).members().find(command.memberId()).orElseThrow();
    }
}
