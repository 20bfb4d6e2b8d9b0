package io.muster.core.assignor.task;

import io.muster.core.value.assignment.TaskAssignment;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps stateful tasks on members that are caught up (KIP-441, KIP-1071). When balance requires a move, the new owner warms up a copy
 * and takes over once it has caught up; only a few copies warm up at a time. Stateless tasks even out the load.
 *
 * <p>The member that runs a task counts as caught up; one with unknown lag does not. If no member is caught up, the task may go
 * anywhere. So may a task whose new owner cannot be seen to catch up.
 */
public final class HighlyAvailableTaskAssignor implements TaskAssignor {
    private static final int ROUNDS = 5;

    @Override
    public String name() {
        return "highly_available";
    }

    @Override
    public boolean hasAlias(String name) {
        return name.equals("balanced");
    }

    @Override
    public boolean followsLag() {
        return true;
    }

    /**
     * While tasks wait for copies, repeats the assignment until it is stable. Standbys placed in one round may serve as warm-ups in the
     * next, and that alone should not move tasks at the next rebalance.
     */
    @Override
    public SortedMap<String, TaskAssignment> assign(Tasks tasks) {
        Round round = assignOnce(tasks);
        for (int count = 1; count < ROUNDS && round.mayChange(); count++) {
            SortedMap<String, TaskAssignment> last = round.assignment();
            round = assignOnce(after(tasks, last));
            if (round.assignment().equals(last)) {
                break;
            }
        }
        return round.assignment();
    }

    private record Round(SortedMap<String, TaskAssignment> assignment, boolean mayChange) {}

    /** The assignor's input once all members have reached this assignment. */
    private static Tasks after(Tasks tasks, SortedMap<String, TaskAssignment> assigned) {
        TreeMap<String, Member> members = new TreeMap<>(tasks.members());
        members.replaceAll((id, member) -> {
            TaskAssignment mine = assigned.getOrDefault(id, TaskAssignment.EMPTY);
            return new Member(
                    member.processId(),
                    mine,
                    member.clientTags(),
                    member.takesNew(),
                    member.state().withRunning(mine.active()));
        });
        return new Tasks(members, tasks.subtopologies(), tasks.copies());
    }

    private static Round assignOnce(Tasks tasks) {
        TaskPlan plan = new TaskPlan(tasks);
        PreviousTarget before = new PreviousTarget(plan.table, plan.members);
        TaskCopies copies = new TaskCopies(plan);
        StatefulPlacement stateful = new StatefulPlacement(plan, before, copies, tasks.copies());
        stateful.place();
        new ActivePlacement(plan, copies, task -> !plan.table.isStateful(task), before::active)
                .place(ActivePlacement.Surcharge.NONE);
        new StandbyPlacement(plan, before, copies, tasks.copies()).place(plan.table::isStateful);
        return new Round(
                plan.assignment(), stateful.isProvisional() || (tasks.copies().standbys() > 0 && plan.isWaiting()));
    }
}
