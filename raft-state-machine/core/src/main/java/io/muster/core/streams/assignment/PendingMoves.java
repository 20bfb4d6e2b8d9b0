package io.muster.core.streams.assignment;

import io.muster.core.assignor.task.WeightedTaskAssignor;
import io.muster.core.collection.Partitions;
import io.muster.core.collection.PersistentMap;
import io.muster.core.group.Eligibility;
import io.muster.core.group.LoadPlans;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.StreamsGroupRecord.TargetSet;
import io.muster.core.message.StreamsGroupRecord.TaskOffsetsSet;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.HistoryMessages;
import io.muster.core.state.StreamsMemory.CopyProgress;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMember;
import io.muster.core.streams.state.StreamsParking;
import io.muster.core.value.TimerKey;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.load.LoadMove;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.topology.Topology.TaskId;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Makes sure that a target which leaves tasks to be moved later is followed by another. Usually the report of a caught-up copy sees to
 * that. But a copy's lag may stay unknown, its changelog may end in records that cannot be restored, or the report may come while a
 * target is being computed. So a timer checks such a target, and moves stop waiting for the copies that show no progress.
 */
public final class PendingMoves {
    private static final TimerKey TIMER = new TimerKey(TimerKey.Kind.PENDING_MOVES, "");

    private PendingMoves() {}

    /** Starts a period of observation if the target is not final. An earlier timer finds another assignment epoch, and does nothing. */
    public static void watch(GroupDraft draft) {
        StreamsGroup group = StreamsGroup.of(draft);
        CopyProgress progress = draft.memory().streams().progress();
        if (isFinal(draft)) {
            remember(draft, progress.observedFrom(PersistentMap.empty()));
            return;
        }
        remember(draft, progress.observedFrom(group.members().offsets()));
        // Two reports, and the reading of the end offsets for the second.
        draft.arm(
                TIMER, 2 * EndOffsets.intervalMillis(draft) + EndOffsets.READ_TIMEOUT_MILLIS, group.assignmentEpoch());
    }

    /** An empty group gets no further target, and the state budget does not count the reports of members that have left. */
    public static void endIfEmpty(GroupDraft draft) {
        if (StreamsGroup.of(draft).isEmpty()) {
            remember(draft, CopyProgress.NONE);
        }
    }

    /** A static member's successor inherits its moves by load, as it does its warm-ups. */
    public static void onReplaced(GroupDraft draft, String predecessorId, String successorId) {
        LoadPlan plan = draft.group().loadPlan();
        UnaryOperator<String> renamed = id -> id.equals(predecessorId) ? successorId : id;
        List<LoadMove> moves = plan.moves().stream()
                .map(move -> new LoadMove(move.unit(), renamed.apply(move.from()), renamed.apply(move.to())))
                .toList();
        if (!moves.equals(plan.moves())) {
            draft.emit(new CommonRecord.LoadPlanSet(new LoadPlan(plan.weights(), moves)));
        }
    }

    /**
     * Drops the warm-ups of planned moves once assignment by load is off, because their check would assign the whole group by count. A
     * newcomer needs just that, and so does a target that follows lag for another reason.
     */
    public static void cancelIfOff(GroupDraft draft) {
        LoadPlan plan = draft.before().loadPlan();
        if (plan.moves().isEmpty()
                || GroupConfigs.balancesLoad(draft.group(), draft.context())
                || !WeightedTaskAssignor.waitingNewcomers(plan).isEmpty()
                || StreamsTargetAssignments.followsLag(draft)
                || StreamsTargetAssignments.isBehind(draft)
                || isFinal(draft)) {
            return;
        }
        LoadPlans.forgetIfOff(draft);
        for (StreamsMember member : StreamsGroup.of(draft).members().all()) {
            TaskAssignment target = member.target();
            if (!target.warmup().isEmpty()) {
                draft.emit(new TargetSet(
                        member.id(), new TaskAssignment(target.active(), target.standby(), Partitions.none())));
            }
        }
        StreamsGroupEpoch.advanceBoth(draft);
        draft.history(Reason.CONFIGURATION_CHANGED, "", "assignment by load is off, so its warm-ups end");
    }

    /** Members of several topology epochs can have uneven shares for good, and so can those that are assigned by load. */
    static boolean isFinal(GroupDraft draft) {
        StreamsGroup group = StreamsParking.withWholeTargets(draft.group());
        Eligibility eligibility = new Eligibility(draft.group());
        List<StreamsMember> members = group.members().all().stream()
                .filter(member -> eligibility.isStaying(member.id()))
                .toList();
        if (group.members().all().stream()
                .anyMatch(member -> !member.target().warmup().isEmpty())) {
            return false;
        }
        LoadPlan plan = StreamsTargetAssignments.plan(draft);
        if (!plan.isEmpty() && !group.isEmpty()) {
            return plan.moves().isEmpty();
        }
        boolean isMixed = group.isVersioned()
                ? group.runsSeveralVersions()
                : group.topologies().areMany();
        if (members.isEmpty()
                || isMixed
                || !StreamsTargetAssignments.assignor(draft).followsLag()) {
            return true;
        }
        Set<String> stateful = group.indexedTopologyOf(members.get(0).profile()).stateful();
        return members.stream()
                .collect(Collectors.groupingBy(
                        member -> eligibility.sides().of(member.id()),
                        Collectors.summarizingInt(member -> member.target()
                                .active()
                                .filter((id, partition) -> stateful.contains(id))
                                .size())))
                .values()
                .stream()
                .allMatch(loads -> loads.getMax() - loads.getMin() <= 1);
    }

    /** Raises the group epoch if the assignor has a better target, now that it need not wait for copies without progress. */
    public static void check(GroupDraft draft, int assignmentEpoch) {
        // The node's default may have been turned off.
        cancelIfOff(draft);
        StreamsGroup group = StreamsGroup.of(draft);
        if (assignmentEpoch != group.assignmentEpoch() || group.isEmpty() || StreamsTargetAssignments.isBehind(draft)) {
            return;
        }
        PersistentMap<String, Partitions<String>> unobservable = withoutProgress(draft);
        remember(draft, new CopyProgress(group.members().offsets(), unobservable, givenUp(draft, unobservable)));
        if (!StreamsTargetAssignments.wouldChange(draft, Function.identity())) {
            watch(draft);
            return;
        }
        List<TaskId> tasks = unobservable.values().stream()
                .flatMap(some -> TaskId.of(some).stream())
                .sorted()
                .distinct()
                .toList();
        LoadPlan plan = StreamsTargetAssignments.plan(draft);
        String outcome = plan.moves().isEmpty()
                        || !WeightedTaskAssignor.waitingNewcomers(plan).isEmpty()
                ? "tasks move there cold"
                : "the moves by load that waited for them are given up";
        String detail = tasks.isEmpty()
                ? "tasks were still waiting to be moved"
                : "copies of tasks " + HistoryMessages.abbreviated(tasks) + " could not be seen to catch up, so "
                        + outcome;
        StreamsGroupEpoch.raise(draft, Reason.TASKS_CAUGHT_UP, "", detail);
    }

    /** Adds the copies that moves by load were waiting for, and forgets the members that have left. */
    private static PersistentMap<String, Partitions<String>> givenUp(
            GroupDraft draft, PersistentMap<String, Partitions<String>> unobservable) {
        PersistentMap<String, Partitions<String>> earlier =
                draft.memory().streams().progress().givenUp();
        PersistentMap<String, Partitions<String>> byMember = PersistentMap.empty();
        if (StreamsTargetAssignments.plan(draft).isEmpty()) {
            return byMember;
        }
        for (StreamsMember member : StreamsGroup.of(draft).members().all()) {
            Partitions<String> tasks = unobservable
                    .find(member.id())
                    .orElse(Partitions.none())
                    .intersect(member.target().warmup())
                    .plus(earlier.find(member.id()).orElse(Partitions.none()));
            byMember = tasks.isEmpty() ? byMember : byMember.with(member.id(), tasks);
        }
        return byMember;
    }

    /**
     * A static member that is away gets more time: it could not run the tasks anyway. No new plan is made while a move by load waits, so its
     * copy must also get closer to the end.
     */
    private static PersistentMap<String, Partitions<String>> withoutProgress(GroupDraft draft) {
        PersistentMap<String, TaskOffsetsSet> earlier =
                draft.memory().streams().progress().reports();
        LocalStates states = LocalStates.of(draft);
        boolean mustGain = !StreamsTargetAssignments.plan(draft).moves().isEmpty()
                && !draft.group().hasDrainsOrPools();
        PersistentMap<String, Partitions<String>> byMember = PersistentMap.empty();
        for (StreamsMember member : StreamsGroup.of(draft).members().all()) {
            TaskOffsetsSet report = earlier.find(member.id()).orElse(TaskOffsetsSet.none(member.id()));
            Partitions<String> tasks = states.withoutProgress(member, report, mustGain);
            if (!tasks.isEmpty() && !member.hasLeftTemporarily()) {
                byMember = byMember.with(member.id(), tasks);
            }
        }
        return byMember;
    }

    private static void remember(GroupDraft draft, CopyProgress next) {
        if (!draft.memory().streams().progress().equals(next)) {
            draft.remember(draft.memory().withStreams(draft.memory().streams().withProgress(next)));
        }
    }
}
