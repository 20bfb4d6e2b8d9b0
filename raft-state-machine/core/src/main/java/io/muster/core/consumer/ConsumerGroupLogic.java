package io.muster.core.consumer;

import io.muster.core.group.Disconnects;
import io.muster.core.group.MemberGroupLogic;
import io.muster.core.group.PoolRules;
import io.muster.core.load.Layout;
import io.muster.core.message.Arrival;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.ConsumerCommand;
import io.muster.core.message.ConsumerGroupRecord;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupDescription;
import io.muster.core.message.GroupInspection.Wait;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.InternalCommand.TargetComputed;
import io.muster.core.message.OperatorCommand;
import io.muster.core.migration.Adoption;
import io.muster.core.migration.AdoptionPhase;
import io.muster.core.migration.Downgrade;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.HistoryMessages;
import io.muster.core.state.TypedGroup;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupType;
import io.muster.core.value.TimerKey;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.classic.Migration;
import io.muster.core.value.steering.HypotheticalChange;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Decides for consumer groups (KIP-848). */
public final class ConsumerGroupLogic extends MemberGroupLogic<ConsumerCommand, ConsumerGroupRecord> {
    private final ClaimRules claims;
    private final ConsumerMembership membership;
    private final ClassicMembership classicMembership;
    private final ConsumerReconciler steps;

    public ConsumerGroupLogic(ClaimRules claims) {
        super(GroupType.CONSUMER, ConsumerGroupEpoch.REMOVAL, ConsumerGroupEpoch.STEERING);
        this.claims = claims;
        this.membership = new ConsumerMembership(claims);
        this.classicMembership = new ClassicMembership(claims, membership);
        this.steps = new ConsumerReconciler(claims);
    }

    @Override
    public void accept(GroupDraft draft, int index, Arrival arrival, ConsumerCommand command) {
        switch (command) {
            case ConsumerHeartbeat heartbeat ->
                membership.accept(draft, index, arrival, identified(heartbeat, arrival));
            case ClassicCommand classic -> classicMembership.accept(draft, index, arrival, classic);
            case ConsumerCommand.PatternsResolved found ->
                PatternSubscriptions.onResolved(draft, index, arrival.mayWait(), found);
        }
    }

    /** While classic members are being removed from the brokers, one that left here might stay there. */
    @Override
    public void removeMembers(GroupDraft draft, int index, GroupCommand.RemoveMembers command) {
        Migration migration = ConsumerGroup.of(draft).migration();
        if (migration.isUnderWay()
                && !migration.isAt(Migration.Stage.HANDING_BACK)
                && !draft.memory().claim().locked()) {
            draft.refuse(index, GroupError.COORDINATOR_LOAD_IN_PROGRESS, "The group is being upgraded.");
        } else {
            super.removeMembers(draft, index, command);
        }
    }

    @Override
    public void onLoaded(GroupDraft draft) {
        UnstoredSteps.onLoaded(draft);
        super.onLoaded(draft);
    }

    /**
     * {@link UsableOffsets} goes last, for two reasons. A repair that ends its pause makes a scan due, which then begins in the same
     * decision. And it may lock partitions with an admission, for which {@link LeftoverOffsets} would have to wait, although that check
     * gives up after a timeout. The first two steps do not depend on each other.
     */
    @Override
    public void advance(GroupDraft draft, List<Arrival> arrivals) {
        new StallRepairs(draft).advance();
        new LeftoverOffsets(claims, draft).advance();
        new UsableOffsets(claims, draft).advance(arrivals);
    }

    /** At most one of them has asked. */
    @Override
    public void onReport(GroupDraft draft, InternalCommand.BrokersAnswered report) {
        new LeftoverOffsets(claims, draft).onReport(report);
        new UsableOffsets(claims, draft).onReport(report);
    }

    @Override
    public void onTimer(GroupDraft draft, InternalCommand.TimerFired fired) {
        TimerKey.Kind kind = fired.timer().kind();
        if (kind == TimerKey.Kind.OFFSET_CHECK_RETRY || kind == TimerKey.Kind.OFFSET_CHECK_TIMEOUT) {
            new UsableOffsets(claims, draft).onTimer(fired.timer());
        }
    }

    @Override
    public void onStall(GroupDraft draft, OperatorCommand.RepairStall stall) {
        new StallRepairs(draft).onStall(stall);
    }

    @Override
    public void onStallEnded(GroupDraft draft, OperatorCommand.EndRepair end) {
        new StallRepairs(draft).onOffsetChanged(end);
    }

    @Override
    public boolean beginRelease(GroupDraft draft) {
        if (draft.group().exists()) {
            Adoption.onRelease(draft);
            return Downgrade.onRequest(draft);
        }
        return Adoption.withdrawRequest(draft);
    }

    @Override
    public void onJoinOfOtherType(GroupDraft draft) {
        Adoption.makeWayForStreams(draft);
    }

    @Override
    public Optional<String> validateConfigs(GroupDraft draft, Map<String, Optional<String>> changes) {
        return Adoption.validate(draft, changes);
    }

    @Override
    public List<Wait> describeWaits(Group group, DecisionContext context) {
        ConsumerGroup consumers = ConsumerGroup.of(group);
        return switch (consumers.migration().stage()) {
            case NONE -> List.of();
            case INTERCEPTING ->
                List.of(Wait.of("The upgrade waits for the gateways and the broker to name the classic members."));
            case TAKING_OVER -> List.of(Wait.of("The upgrade waits for the claim on the brokers, and so do commits."));
            case HANDING_BACK ->
                List.of(Wait.of("The downgrade waits for "
                        + (consumers.isEmpty()
                                ? "the claim to leave."
                                : HistoryMessages.ofClassicMembers(consumers.classicMembers()) + " to rejoin.")));
        };
    }

    @Override
    public void onConnectionClosed(GroupDraft draft, GroupCommand.ConnectionClosed closed, long arrivedAtMillis) {
        ConsumerGroup.of(draft)
                .members()
                .find(closed.memberId())
                .filter(GroupMember::isClassic)
                .ifPresentOrElse(
                        member -> ClassicLeaders.setSynced(draft, member, false),
                        () -> Disconnects.onClosed(draft, closed, arrivedAtMillis));
    }

    @Override
    public void onTopicsChanged(GroupDraft draft) {
        RecreatedTopics.noteDeletions(draft);
    }

    @Override
    public void onTargetComputed(GroupDraft draft, TargetComputed computed) {
        ConsumerTargetAssignments.take(draft, computed);
    }

    /** In version 0 the coordinator generates the member id. */
    private static ConsumerHeartbeat identified(ConsumerHeartbeat heartbeat, Arrival arrival) {
        return heartbeat.apiVersion() == 0
                        && heartbeat.joins()
                        && heartbeat.memberId().isEmpty()
                ? heartbeat.withMemberId(arrival.freshId())
                : heartbeat;
    }

    @Override
    protected void answerOpen(GroupDraft draft, SortedMap<Integer, Arrival> open, Collection<Arrival> accepted) {
        Downgrade.beginIfDue(draft);
        ClassicStartDelay.advance(draft);

        if (needsTarget(draft, open)) {
            ConsumerGroupEpoch.raiseIfTopicsChanged(draft);
            ConsumerGroupEpoch.raiseIfPoolsLackATarget(draft);
            finishClassicRebalance(draft, open.values());
            ConsumerTargetAssignments.computeIfDue(draft);
        }
        Set<TimerKey> fired = new HashSet<>();
        for (Arrival arrival : accepted) {
            if (arrival.command() instanceof InternalCommand.TimerFired timer) {
                fired.add(timer.timer());
            }
        }
        // A SyncGroup goes last, so that it gets what the others give up.
        for (boolean syncs : List.of(false, true)) {
            open.forEach((index, arrival) -> {
                if (syncs == (arrival.command() instanceof ClassicCommand.Sync)) {
                    answer(draft, index, arrival, fired);
                }
            });
        }
        UnstoredSteps.storeIfReconciled(draft);
    }

    /** The member that began an upgrade would cause a new target, but may never come. A classic member's rejoin then does. */
    private static void finishClassicRebalance(GroupDraft draft, Collection<Arrival> open) {
        if (draft.group().typed().hasOnlyClassicMembers()) {
            open.stream()
                    .flatMap(arrival -> arrival.command() instanceof ClassicCommand.Join join
                            ? Stream.of(join.memberId())
                            : Stream.empty())
                    .findFirst()
                    .ifPresent(memberId -> ConsumerGroupEpoch.raiseIfPartitionsLackATarget(draft, memberId));
        }
    }

    private void answer(GroupDraft draft, int index, Arrival arrival, Set<TimerKey> fired) {
        if (arrival.command() instanceof ClassicCommand classic) {
            new ClassicAnswers(steps, draft, index, arrival, fired).answer(classic);
        } else {
            steps.answer(draft, index, arrival, identified((ConsumerHeartbeat) arrival.command(), arrival));
        }
    }

    /** As in Kafka, a classic member's Heartbeat or SyncGroup leaves the target to the next heartbeat of another member, if there is one. */
    private static boolean needsTarget(GroupDraft draft, SortedMap<Integer, Arrival> open) {
        ConsumerGroup group = ConsumerGroup.of(draft);
        if (open.isEmpty() || group.isEmpty() || Downgrade.isUnderWay(draft)) {
            return false;
        }
        return (group.hasOnlyClassicMembers() && !group.migration().isUnderWay())
                || open.values().stream()
                        .map(Arrival::command)
                        .anyMatch(command ->
                                command instanceof ConsumerHeartbeat || command instanceof ClassicCommand.Join);
    }

    @Override
    public SortedMap<String, TaskAssignment> targetIf(GroupDraft draft, HypotheticalChange hypothesis) {
        return ConsumerTargetAssignments.targetIf(draft, hypothesis);
    }

    @Override
    public Layout layout(GroupDraft draft) {
        return ConsumerTargetAssignments.computation(draft).layout();
    }

    @Override
    public PoolRules.Work poolWork(GroupDraft draft) {
        return ConsumerTargetAssignments.computation(draft).poolWork();
    }

    @Override
    public String loadConflict(GroupDraft draft) {
        return ConsumerTargetAssignments.computation(draft).loadConflict();
    }

    @Override
    public TypedGroup evolve(TypedGroup group, ConsumerGroupRecord record) {
        ConsumerGroup before = group instanceof ConsumerGroup consumers ? consumers : ConsumerGroup.NEW;
        return ConsumerGroupEvolver.evolve(before, record);
    }

    @Override
    public GroupDescription describeToClient(GroupDraft draft) {
        return AdoptionPhase.of(draft).isClassic()
                ? ConsumerDescriptions.asClassic(draft)
                : describe(draft.group(), draft.context());
    }

    @Override
    public GroupDescription describe(Group group, DecisionContext context) {
        return ConsumerDescriptions.describe(group, context);
    }
}
