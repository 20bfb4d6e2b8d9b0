package io.muster.core.streams;

import io.muster.core.GroupConfigs;
import io.muster.core.GroupDraft;
import io.muster.core.Partitions;
import io.muster.core.TaskOffset;
import io.muster.core.Topology.TaskId;
import io.muster.core.assignor.TaskAssignor.LocalState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Derives each member's local state from the offset sums that members report (KIP-1071).
 *
 * <p>Clients report no offsets for running active tasks, so these count as caught up. For a warm-up or standby they report offsets and
 * end offsets. For dormant state they report only offsets, which are compared with end offsets from another member or a gateway.
 * Unknown lag counts as not caught up.
 */
final class LocalStates {
    private final StreamsGroup group;
    private final long acceptableLag;
    private final Map<TaskId, Long> readEnds;

    /**
     * @param acceptableLag how many records a copy may be behind and still count as caught up
     * @param read sums of the ends that a gateway read
     */
    LocalStates(StreamsGroup group, long acceptableLag, List<TaskOffset> read) {
        this.group = group;
        this.acceptableLag = acceptableLag;
        this.readEnds = byTask(read);
    }

    static LocalStates of(GroupDraft draft) {
        return new LocalStates(
                StreamsGroup.of(draft),
                GroupConfigs.acceptableRecoveryLag(
                        draft.group(), draft.context().config()),
                EndOffsets.known(draft));
    }

    LocalState of(StreamsMember member) {
        return new LocalState(
                member.held().active(),
                caughtUp(member),
                member.offsets().offsets(),
                group.members().offsets().containsKey(member.id()));
    }

    /** The tasks for which the member's reported offset is within the acceptable lag. */
    private Partitions<String> caughtUp(StreamsMember member) {
        if (member.offsets().offsets().isEmpty()) {
            return Partitions.none();
        }
        Map<TaskId, Long> ends = byTask(member.offsets().endOffsets());
        TreeMap<String, TreeSet<Integer>> tasks = new TreeMap<>();
        for (TaskOffset offset : member.offsets().offsets()) {
            TaskId task = TaskId.of(offset);
            Long end = ends.containsKey(task)
                    ? ends.get(task)
                    : group.members().reported().latestEnd(task).orElse(null);
            if (end == null ? isNearReadEnd(task, offset.offset()) : end - offset.offset() <= acceptableLag) {
                tasks.computeIfAbsent(task.subtopologyId(), id -> new TreeSet<>())
                        .add(task.partition());
            }
        }
        return Partitions.copyOf(tasks);
    }

    /** An offset beyond the end belongs to a different changelog, so its lag is unknown. */
    private boolean isNearReadEnd(TaskId task, long offset) {
        Long end = readEnds.get(task);
        return end != null && end >= offset && end - offset <= acceptableLag;
    }

    private static Map<TaskId, Long> byTask(List<TaskOffset> offsets) {
        Map<TaskId, Long> sums = new HashMap<>();
        offsets.forEach(offset -> sums.put(TaskId.of(offset), offset.offset()));
        return sums;
    }

    /** The caught-up tasks of these members, by member id. */
    Map<String, Partitions<String>> caughtUp(Set<String> memberIds) {
        Map<String, Partitions<String>> all = new TreeMap<>();
        memberIds.forEach(id -> all.put(id, caughtUp(group.members().find(id).orElseThrow())));
        return all;
    }
}
