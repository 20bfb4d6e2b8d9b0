package io.muster.core.assignor.task;

import io.muster.core.assignor.task.TaskAssignor.LocalState;
import io.muster.core.assignor.task.TaskAssignor.Tasks;
import io.muster.core.assignor.task.TaskCopies.Copy;
import io.muster.core.collection.Partitions;
import io.muster.core.load.Layout;
import io.muster.core.value.assignment.TaskOffset;
import io.muster.core.value.load.UnitId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Where tasks are, and where they can go without a restore that they would have to wait for. Members are numbered in the order of their
 * ids, and tasks as in {@link #units}.
 *
 * <p>A stream thread reports the state on its process's disk, also that of other threads' tasks, but a store in memory only if it is its
 * own. So its report tells whether it can take over from another thread of its process.
 */
public final class TaskLayout {
    final TaskPlan plan;
    final PreviousTarget before;
    final TaskCopies copies;
    final int warmups;

    /** By member: the tasks for which it reports an offset, and an end offset. */
    private final List<Set<Integer>> reported = new ArrayList<>();

    private final List<Set<Integer>> withEnds = new ArrayList<>();

    /** Costs O(members + tasks + reported offsets). */
    public TaskLayout(Tasks tasks) {
        plan = new TaskPlan(tasks);
        before = new PreviousTarget(plan.table, plan.members);
        copies = new TaskCopies(plan);
        warmups = tasks.copies().warmups();
        for (MemberSlot slot : plan.members) {
            reported.add(tasksOf(slot.member.state().offsets()));
            withEnds.add(tasksOf(slot.member.details().endOffsets()));
        }
    }

    private Set<Integer> tasksOf(List<TaskOffset> offsets) {
        return offsets.stream()
                .filter(TaskOffset::isKnown)
                .map(offset -> plan.table.find(offset.subtopologyId(), offset.partition()))
                .filter(task -> task != TaskTable.NONE && plan.table.isStateful(task))
                .collect(Collectors.toSet());
    }

    /** The tasks, without their partitions. One counts as read unless it has no owner or is being restored. */
    public List<Layout.Unit> units() {
        return IntStream.range(0, plan.table.size())
                .mapToObj(task -> {
                    MemberSlot home = home(task);
                    return home == null
                            ? new Layout.Unit(idOf(task), List.of(), Layout.NOBODY, false)
                            : new Layout.Unit(idOf(task), List.of(), home.index, !isRestoring(home, task));
                })
                .toList();
    }

    /** Whether the task can go to the member at once, or after a warm-up. */
    public boolean allows(int task, int member) {
        MemberSlot home = home(task);
        MemberSlot to = plan.members.get(member);
        return home == null || home == to || isReady(to, task) || canWarmUp(to, task, home);
    }

    /** Why no task can move at all, as a {@link Layout#obstacle}; empty if one may. */
    public String obstacle() {
        if (!IntStream.range(0, plan.table.size()).allMatch(plan.table::isStateful)
                || !reported.stream().allMatch(Set::isEmpty)) {
            return "";
        }
        if (plan.members.stream().noneMatch(slot -> slot.member.state().reports())) {
            return "tasks cannot be seen to warm up (Kafka Streams reports their offsets from version 4.4)";
        }
        return warmups == 0 ? "tasks cannot warm up (streams.num.warmup.replicas is 0)" : "";
    }

    UnitId idOf(int task) {
        return new UnitId(plan.table.subtopologyOf(task), plan.table.partitionOf(task));
    }

    /** The member that has the task in the last target, or else still runs it. */
    @Nullable
    MemberSlot home(int task) {
        MemberSlot planned = before.active(task);
        return planned == null ? copies.runner(task) : planned;
    }

    /** Whether the member could run the task now. */
    boolean isReady(MemberSlot slot, int task) {
        LocalState state = slot.member.state();
        if (!plan.table.isStateful(task) || contains(state.running(), task) || contains(state.caughtUp(), task)) {
            return true;
        }
        Copy copy = copies.find(slot.process, task);
        return copy != null
                && copy.isReady
                && copy.holder != slot
                && reported.get(slot.index).contains(task);
    }

    /** A process has a task only once, so no thread can warm up what another one runs. */
    boolean canWarmUp(MemberSlot slot, int task, MemberSlot runner) {
        LocalState state = slot.member.state();
        return warmups > 0
                && slot.process != runner.process
                && state.reports()
                && !contains(state.unobservable(), task);
    }

    /**
     * A client reports an end offset only for what it restores. Its last report may be a minute old, and from the end of the task's
     * warm-up.
     */
    private boolean isRestoring(MemberSlot owner, int task) {
        return withEnds.get(owner.index).contains(task)
                && !contains(owner.member.state().caughtUp(), task);
    }

    private boolean contains(Partitions<String> tasks, int task) {
        return tasks.contains(plan.table.subtopologyOf(task), plan.table.partitionOf(task));
    }
}
