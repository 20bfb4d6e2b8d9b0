package io.muster.core.assignor.task;

import io.muster.core.value.assignment.TaskAssignment;
import java.util.SortedMap;

/**
 * Keeps tasks where they were, as far as no member gets more than its share. The others go at once to the processes that have most of their
 * state. No two copies of a task share a process.
 */
public final class StickyTaskAssignor implements TaskAssignor {
    @Override
    public String name() {
        return "sticky";
    }

    @Override
    public boolean followsLag() {
        return false;
    }

    @Override
    public SortedMap<String, TaskAssignment> assign(Tasks tasks) {
        TaskPlan plan = new TaskPlan(tasks);
        PreviousTarget before = new PreviousTarget(plan.table, plan.members);
        TaskCopies copies = new TaskCopies(plan);
        new ActivePlacement(plan, copies, task -> true, before::active).place(ActivePlacement.Surcharge.NONE);
        StandbyPlacement standbys = new StandbyPlacement(plan, before, copies, tasks.copies());
        standbys.place(task -> true);
        standbys.spreadFurther(task -> true);
        return plan.assignment();
    }
}
