package io.muster.core.streams.assignment;

import io.muster.core.collection.Partitions;
import io.muster.core.group.EpochRecords;
import io.muster.core.limit.ClientLimit;
import io.muster.core.message.StreamsGroupRecord.TaskOffsetsSet;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.HistoryMessages;
import io.muster.core.streams.state.ReportedTasks;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMember;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.topology.Topology.TaskId;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Records the task offsets that members report, and triggers a rebalance when caught-up copies would move a task. */
public final class TaskOffsets {
    private TaskOffsets() {}

    /** A member's offsets after this report. */
    private static TaskOffsetsSet updated(TaskOffsetsSet before, StreamsHeartbeat.OffsetReport report) {
        return new TaskOffsetsSet(
                before.memberId(),
                Objects.requireNonNullElse(report.offsets(), before.offsets()),
                Objects.requireNonNullElse(report.endOffsets(), before.endOffsets()));
    }

    public static void applyReport(GroupDraft draft, StreamsHeartbeat heartbeat) {
        StreamsGroup group = StreamsGroup.of(draft);
        StreamsMember member = group.members().get(heartbeat.memberId());
        TaskOffsetsSet before = member.offsets();
        TaskOffsetsSet after = updated(before, heartbeat.offsets());
        boolean reportsNow = heartbeat.offsets().offsets() != null
                && !group.members().offsets().containsKey(heartbeat.memberId());
        if ((!reportsNow && after.equals(before)) || growsPastLimit(group, before, after)) {
            return;
        }
        Set<TaskId> withEnds = new HashSet<>();
        before.endOffsets().forEach(end -> withEnds.add(TaskId.of(end)));
        after.endOffsets().forEach(end -> withEnds.add(TaskId.of(end)));
        reassessAfter(
                draft, Set.of(heartbeat.memberId()), Map.of(member.profile().topologyEpoch(), withEnds), () -> {
                    draft.emit(after);
                    if (!after.offsets().equals(before.offsets())) {
                        EndOffsets.readAgain(draft);
                    }
                });
    }

    /** Such a report is ignored. Offsets only guide the assignor, and a refusal would end the member's stream thread. */
    private static boolean growsPastLimit(StreamsGroup group, TaskOffsetsSet before, TaskOffsetsSet after) {
        int growth = ReportedTasks.sizeOf(after) - ReportedTasks.sizeOf(before);
        return growth > 0 && group.members().reportedCount() + growth > ClientLimit.GROUP_TASK_OFFSETS.max();
    }

    /**
     * Runs the change, and raises the group epoch if newly caught-up copies would move a task. Copies that catch up while that epoch's
     * target is pending only add history entries.
     *
     * @param reporters the members whose report the change replaces
     * @param tasks by topology epoch, the tasks whose end offset the change may affect
     */
    static void reassessAfter(
            GroupDraft draft, Set<String> reporters, Map<Integer, Collection<TaskId>> tasks, Runnable change) {
        boolean isBehind = StreamsTargetAssignments.isBehind(draft);
        if (!StreamsTargetAssignments.followsLag(draft) || (isBehind && !isDueToCopies(draft))) {
            change.run();
            return;
        }
        LocalStates before = LocalStates.of(draft);
        change.run();
        Map<String, Partitions<String>> gained = LocalStates.of(draft).gainedSince(before, reporters, tasks);
        if (!gained.isEmpty() && (isBehind || StreamsTargetAssignments.wouldChange(draft, TaskAssignment::active))) {
            gained.forEach((id, some) -> recordCaughtUp(draft, id, HistoryMessages.ofTasks(some)));
        }
    }

    private static void recordCaughtUp(GroupDraft draft, String memberId, String detail) {
        if (StreamsTargetAssignments.isBehind(draft)) {
            EpochRecords.note(draft, Reason.TASKS_CAUGHT_UP, memberId, detail);
        } else {
            StreamsGroupEpoch.raise(draft, Reason.TASKS_CAUGHT_UP, memberId, detail);
        }
    }

    /** Whether the latest history entry is about copies that caught up. */
    private static boolean isDueToCopies(GroupDraft draft) {
        return draft.group()
                .history()
                .last()
                .filter(entry -> entry.reason() == Reason.TASKS_CAUGHT_UP)
                .isPresent();
    }
}
