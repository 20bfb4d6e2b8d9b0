package io.muster.core.streams;

import io.muster.core.GroupDraft;
import io.muster.core.HistoryEntry.Reason;
import io.muster.core.HistoryMessages;
import io.muster.core.Partitions;
import io.muster.core.StreamsGroupRecord.TaskOffsetsSet;
import io.muster.core.StreamsHeartbeat;
import io.muster.core.TaskAssignment;
import io.muster.core.Topology.TaskId;
import io.muster.core.group.EpochRecords;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Records the task offsets that members report, and triggers a rebalance when caught-up copies would move a task. */
final class TaskOffsets {
    private TaskOffsets() {}

    static void applyReport(GroupDraft draft, StreamsHeartbeat heartbeat) {
        StreamsGroup group = StreamsGroup.of(draft);
        TaskOffsetsSet before =
                group.members().find(heartbeat.memberId()).orElseThrow().offsets();
        TaskOffsetsSet after = new TaskOffsetsSet(
                heartbeat.memberId(),
                heartbeat.offsets().offsets() == null
                        ? before.offsets()
                        : heartbeat.offsets().offsets(),
                heartbeat.offsets().endOffsets() == null
                        ? before.endOffsets()
                        : heartbeat.offsets().endOffsets());
        boolean reportsNow = heartbeat.offsets().offsets() != null
                && !group.members().offsets().containsKey(heartbeat.memberId());
        if (!reportsNow && after.equals(before)) {
            return;
        }
        Set<String> affected = new HashSet<>(Set.of(heartbeat.memberId()));
        ReportedTasks.tasksOf(before, after)
                .forEach(task -> affected.addAll(group.members().reported().reporters(task)));
        reassessAfter(draft, affected, () -> {
            draft.emit(after);
            if (!after.offsets().equals(before.offsets())) {
                EndOffsets.readAgain(draft);
            }
        });
    }

    /**
     * Runs the change, and raises the group epoch if newly caught-up copies would move a task. Copies that catch up while that epoch's
     * target is pending only add history entries.
     *
     * @param affected the members whose lag the change may affect
     */
    static void reassessAfter(GroupDraft draft, Set<String> affected, Runnable change) {
        boolean isBehind = StreamsTargetAssignments.isBehind(draft);
        if (!StreamsTargetAssignments.followsLag(draft) || (isBehind && !isDueToCopies(draft))) {
            change.run();
            return;
        }
        Map<String, Partitions<String>> before = LocalStates.of(draft).caughtUp(affected);
        change.run();
        Map<String, Partitions<String>> after = LocalStates.of(draft).caughtUp(affected);
        Map<String, Partitions<String>> gained = new TreeMap<>();
        after.forEach((id, tasks) -> {
            Partitions<String> more = tasks.minus(before.getOrDefault(id, Partitions.none()));
            if (!more.isEmpty()) {
                gained.put(id, more);
            }
        });
        if (!gained.isEmpty() && (isBehind || StreamsTargetAssignments.wouldMoveActive(draft))) {
            gained.forEach((id, tasks) -> recordCaughtUp(draft, id, describe(tasks)));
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

    /** Lists the tasks of all roles, for the history. */
    static String describe(TaskAssignment tasks) {
        return describe(tasks.active().plus(tasks.standby()).plus(tasks.warmup()));
    }

    private static String describe(Partitions<String> tasks) {
        return "tasks "
                + HistoryMessages.some(
                        TaskId.of(tasks).stream().map(TaskId::toString).toList());
    }
}
