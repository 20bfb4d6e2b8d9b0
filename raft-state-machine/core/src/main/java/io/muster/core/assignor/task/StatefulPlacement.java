package io.muster.core.assignor.task;

import io.muster.core.assignor.task.TaskAssignor.LocalState;
import io.muster.core.assignor.task.TaskAssignor.Replicas;
import io.muster.core.assignor.task.TaskCopies.Copy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives each stateful task an owner so that loads are even. A task runs on a caught-up member until its owner has caught up. If that
 * could never be seen, the task moves cold.
 */
final class StatefulPlacement {
    /** A move that can happen at once beats any other, and a warm-up under way beats a new one. */
    private static final long NOT_READY = TaskCopies.MAX_COST << 8;

    private static final long NOT_WARMING = TaskCopies.MAX_COST << 3;

    private final TaskPlan plan;
    private final PreviousTarget before;
    private final TaskCopies copies;
    private final Replicas wanted;

    /** The tasks that need a warm-up. */
    private final List<Integer> toWarmUp = new ArrayList<>();

    private boolean isProvisional;

    StatefulPlacement(TaskPlan plan, PreviousTarget before, TaskCopies copies, Replicas wanted) {
        this.plan = plan;
        this.before = before;
        this.copies = copies;
        this.wanted = wanted;
    }

    void place() {
        boolean[] isReadySomewhere = new boolean[plan.table.size()];
        for (int task = 0; task < isReadySomewhere.length; task++) {
            isReadySomewhere[task] = copies.isReadySomewhere(task);
        }
        new ActivePlacement(plan, copies, plan.table::isStateful, this::home)
                .place((task, copy) -> isReadySomewhere[task] ? surcharge(copy) : 0);
        int[] order = plan.table.byPartition();
        for (int place = order.length - 1; place >= 0; place--) {
            if (isReadySomewhere[order[place]]) {
                postpone(order[place]);
            }
        }
        toWarmUp.sort(Comparator.comparingInt(this::warmUpRank));
        toWarmUp.stream().limit(wanted.warmups()).forEach(task -> plan.warmUp(task, warmer(task)));
    }

    /** Whether a task that had no member went to one that is above its share now, and may be able to give up another. */
    boolean isProvisional() {
        return isProvisional;
    }

    private static long surcharge(@Nullable Copy copy) {
        if (copy != null && copy.isReady) {
            return 0;
        }
        return copy != null && copy.isWarmup ? NOT_READY : NOT_READY + NOT_WARMING;
    }

    /** The task's target or current member, if the task may stay there. */
    private @Nullable MemberSlot home(int task) {
        MemberSlot planned = before.active(task);
        MemberSlot runner = copies.runner(task);
        if (planned == null) {
            return runner;
        }
        boolean mayRun = copies.isReady(planned.process, task)
                || (runner == null ? !planned.member.takesNew() : !isObservable(planned, task));
        return mayRun ? planned : runner;
    }

    /** Leaves the task with a caught-up member, if its owner's copy is behind and can be seen to catch up. */
    private void postpone(int task) {
        MemberSlot owner = plan.owner(task);
        MemberSlot home = home(task);
        if (owner == null || owner == home || copies.isReady(owner.process, task)) {
            return;
        }
        Copy copy = copies.find(owner.process, task);
        MemberSlot standby = copy != null && copy.isStandby && wanted.standbys() > 0 ? copy.holder : null;
        boolean canWait = standby != null
                ? isObservable(standby, task)
                : wanted.warmups() > 0 && isObservable(warmer(task), task);
        MemberSlot runner = home != null ? home : readyMember(task);
        if (!canWait || runner == null || runner.process == owner.process) {
            return;
        }
        plan.runElsewhere(task, runner);
        isProvisional |= home == null;
        if (standby == null) {
            toWarmUp.add(task);
        }
    }

    private @Nullable MemberSlot readyMember(int task) {
        return copies.of(task).stream()
                .filter(copy -> copy.isReady && copy.process.hasEligibleMembers())
                .map(copy -> copy.process.eligibleMembers().first())
                .min(MemberSlot.BY_LOAD)
                .orElse(null);
    }

    private boolean isObservable(MemberSlot slot, int task) {
        LocalState state = slot.member.state();
        return state.reports()
                && !state.unobservable().contains(plan.table.subtopologyOf(task), plan.table.partitionOf(task));
    }

    /** The owner, or the member of its process that is warming up already. */
    private MemberSlot warmer(int task) {
        MemberSlot owner = plan.requireOwner(task);
        MemberSlot warming = before.warmup(task);
        return warming != null && warming.process == owner.process ? warming : owner;
    }

    /** Warm-ups under way go on; then come those that start from some state. */
    private int warmUpRank(int task) {
        Copy copy = copies.find(plan.requireOwner(task).process, task);
        if (copy == null) {
            return 2;
        }
        return copy.isWarmup ? 0 : 1;
    }
}
