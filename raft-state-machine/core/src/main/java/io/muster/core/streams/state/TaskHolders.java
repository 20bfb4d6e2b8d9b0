package io.muster.core.streams.state;

import io.muster.core.collection.Partitions;
import io.muster.core.collection.PersistentMap;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.topology.Topology.TaskId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The members that hold each task, including tasks pending revocation.
 *
 * @param active the ids of the members that run the task
 * @param standby the ids of the members that keep a copy of it, standby or warm-up
 */
public record TaskHolders(PersistentMap<TaskId, List<String>> active, PersistentMap<TaskId, List<String>> standby) {
    static final TaskHolders NONE = new TaskHolders(PersistentMap.empty(), PersistentMap.empty());

    /** Replaces what one member holds. Touches only the tasks that differ. */
    TaskHolders replace(String memberId, TaskAssignment before, TaskAssignment after) {
        return new TaskHolders(
                replace(active, memberId, before.active(), after.active()),
                replace(
                        standby,
                        memberId,
                        before.standby().plus(before.warmup()),
                        after.standby().plus(after.warmup())));
    }

    /** The highest partition number among the subtopology's tasks that somebody runs; -1 if there is none. */
    public int highestActive(String subtopologyId) {
        return active.floorKey(new TaskId(subtopologyId, Integer.MAX_VALUE))
                .filter(task -> task.subtopologyId().equals(subtopologyId))
                .map(TaskId::partition)
                .orElse(-1);
    }

    private static PersistentMap<TaskId, List<String>> replace(
            PersistentMap<TaskId, List<String>> holders,
            String memberId,
            Partitions<String> before,
            Partitions<String> after) {
        List<String> alone = List.of(memberId);
        return holders.changed(
                        TaskId.of(before.minus(after)), (task, some) -> some == null ? null : without(some, memberId))
                .changed(TaskId.of(after.minus(before)), (task, some) -> some == null ? alone : with(some, memberId));
    }

    private static List<String> with(List<String> holders, String memberId) {
        List<String> more = new ArrayList<>(holders);
        more.add(memberId);
        more.sort(null);
        return List.copyOf(more);
    }

    private static @Nullable List<String> without(List<String> holders, String memberId) {
        List<String> left = new ArrayList<>(holders);
        left.remove(memberId);
        return left.isEmpty() ? null : List.copyOf(left);
    }
}
