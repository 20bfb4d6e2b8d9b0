package io.muster.core.consumer;

import io.muster.core.collection.Partitions;
import io.muster.core.group.GroupValidation;
import io.muster.core.group.MemberRemoval;
import io.muster.core.group.MemberTimers;
import io.muster.core.message.Arrival;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.Response;
import io.muster.core.migration.Downgrade;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.KnownTopics;
import io.muster.core.value.GroupError;
import io.muster.core.value.TimerKey;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Answers a valid request of a classic member, as Kafka does in a consumer group (KIP-848). JoinGroup takes one step of reconciliation,
 * and its generation is the member epoch. SyncGroup gives the assignment. Heartbeat says when the next step is possible.
 *
 * @param index the arrival's place in the decision
 */
record ClassicAnswers(ConsumerReconciler steps, GroupDraft draft, int index, Arrival arrival)
        implements ClassicCommand.Handler<Optional<Response>> {
    /** Replies, or leaves a join to wait for a partition that is about to be free. */
    void answer(ClassicCommand command) {
        Optional<Response> response = draft.group()
                        .typed()
                        .find(command.memberId())
                        .filter(GroupMember::isClassic)
                        .isEmpty()
                ? Optional.of(GroupValidation.unknownMember(draft, command.memberId()))
                : command.accept(this);
        response.ifPresentOrElse(answer -> draft.reply(index, answer), () -> draft.await(index));
    }

    @Override
    public Optional<Response> on(ClassicCommand.Join join) {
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
        }
        int epoch = step.current().memberEpoch();
        MemberTimers.armSession(draft, member.id(), epoch);
        draft.arm(new TimerKey(TimerKey.Kind.SYNC, member.id()), rebalanceTimeoutMillis(member), epoch);
        return Optional.of(new Response.ClassicJoined(epoch));
    }

    /** The group forgets the name of a topic that nobody subscribes to. Any unknown name may stand for such a topic of the member's. */
    private Partitions<UUID> owned(Partitions<String> reported, ConsumerMember member) {
        KnownTopics topics = KnownTopics.of(draft);
        Partitions<UUID> owned = topics.byId(reported);
        if (topics.unknownAmong(reported.byKey().keySet()).isEmpty()) {
            return owned;
        }
        Map<UUID, String> names = NamedPartitions.topicNames(draft);
        return owned.plus(member.held().filter((topic, partition) -> !names.containsKey(topic)));
    }

    @Override
    public Optional<Response> on(ClassicCommand.Sync sync) {
        ConsumerMember member = member(sync);
        if ((Downgrade.isUnderWay(draft) || isBehind(member))
                && !member.current().isRevoking()) {
            return Optional.of(toRejoin(member));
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

    @Override
    public Optional<Response> on(ClassicCommand.Heartbeat heartbeat) {
        ConsumerMember member = member(heartbeat);
        boolean rejoins = Downgrade.isUnderWay(draft)
                || isBehind(member)
                || member.current().isRevoking()
                || canAdvance(member);
        return Optional.of(rejoins ? toRejoin(member) : new Response.Done());
    }

    private boolean isBehind(ConsumerMember member) {
        return member.epoch() < ConsumerGroup.of(draft).assignmentEpoch();
    }

    /** Whether it has too much, or all that it lacks is free. An eager member stops for each rejoin, so it waits for all of it. */
    private boolean canAdvance(ConsumerMember member) {
        Partitions<UUID> target = steps.withEffectiveTarget(draft, member).target();
        Partitions<UUID> assigned = member.current().assigned();
        if (target.equals(assigned)) {
            return false;
        }
        return !target.containsAll(assigned)
                || target.minus(assigned)
                        .filter(RecreatedTopics.heldByOthers(draft, member.id()))
                        .isEmpty();
    }

    private Response toRejoin(ConsumerMember member) {
        draft.armUnlessArmed(
                new TimerKey(TimerKey.Kind.JOIN, member.id()), rebalanceTimeoutMillis(member), member.epoch());
        return new Response.Refused(GroupError.REBALANCE_IN_PROGRESS, "Member " + member.id() + " must rejoin.");
    }

    private static int rebalanceTimeoutMillis(ConsumerMember member) {
        return Math.max(0, member.profile().rebalanceTimeoutMillis());
    }

    private ConsumerMember member(ClassicCommand command) {
        return ConsumerGroup.of(draft).members().find(command.memberId()).orElseThrow();
    }
}
