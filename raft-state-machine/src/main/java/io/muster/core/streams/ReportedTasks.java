package io.muster.core.streams;

import io.muster.core.PersistentMap;
import io.muster.core.StreamsGroupRecord.TaskOffsetsSet;
import io.muster.core.TaskOffset;
import io.muster.core.Topology.TaskId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The members' offset reports, indexed by task and then by member id.
 *
 * @param withoutEnd the ids of the members that reported an offset, for each task without any reported end offset
 */
record ReportedTasks(
        PersistentMap<TaskId, PersistentMap<String, Long>> offsets,
        PersistentMap<TaskId, PersistentMap<String, Long>> ends,
        PersistentMap<TaskId, List<String>> withoutEnd) {
    static final ReportedTasks NONE =
            new ReportedTasks(PersistentMap.empty(), PersistentMap.empty(), PersistentMap.empty());

    /** The ids of the members that reported an offset for the task. */
    List<String> reporters(TaskId task) {
        return offsets.find(task).map(PersistentMap::keys).orElse(List.of());
    }

    Optional<Long> latestEnd(TaskId task) {
        return ends.find(task).map(byMember -> Collections.max(byMember.values()));
    }

    /** Replaces one member's report. */
    ReportedTasks replace(TaskOffsetsSet before, TaskOffsetsSet after) {
        var nextOffsets = replace(offsets, after.memberId(), before.offsets(), after.offsets());
        var nextEnds = replace(ends, after.memberId(), before.endOffsets(), after.endOffsets());
        var open = withoutEnd;
        for (TaskId task : tasksOf(before, after)) {
            var byMember = nextOffsets.find(task);
            open = byMember.isEmpty() || nextEnds.containsKey(task)
                    ? open.without(task)
                    : open.with(task, byMember.get().keys());
        }
        return new ReportedTasks(nextOffsets, nextEnds, open);
    }

    /** The tasks that either report names. */
    static List<TaskId> tasksOf(TaskOffsetsSet before, TaskOffsetsSet after) {
        return Stream.of(before.offsets(), before.endOffsets(), after.offsets(), after.endOffsets())
                .flatMap(List::stream)
                .map(TaskId::of)
                .distinct()
                .toList();
    }

    private static PersistentMap<TaskId, PersistentMap<String, Long>> replace(
            PersistentMap<TaskId, PersistentMap<String, Long>> index,
            String memberId,
            List<TaskOffset> before,
            List<TaskOffset> after) {
        var next = index;
        for (TaskOffset old : before) {
            TaskId task = TaskId.of(old);
            var others = next.find(task).orElseGet(PersistentMap::empty).without(memberId);
            next = others.isEmpty() ? next.without(task) : next.with(task, others);
        }
        for (TaskOffset offset : after) {
            TaskId task = TaskId.of(offset);
            next = next.with(
                    task, next.find(task).orElseGet(PersistentMap::empty).with(memberId, offset.offset()));
        }
        return next;
    }
}
