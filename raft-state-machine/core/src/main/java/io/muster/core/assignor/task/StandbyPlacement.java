package io.muster.core.assignor.task;

import io.muster.core.assignor.task.MemberSlot.ProcessSlot;
import io.muster.core.assignor.task.StandbySpread.Moves;
import io.muster.core.assignor.task.TaskCopies.Copy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Places the standbys of stateful tasks after the active tasks. In order of priority: no two copies of a task share a process; copies
 * differ in the configured client tags (KIP-708, KIP-925); loads are even; copies stay where they are, or go where
 * their state is; a process's loss restores nothing ({@link StandbySpread}).
 */
final class StandbyPlacement {
    private static final int MAX_PROCESSES_TO_RESTORE_FOR = 32;

    /** Levelling can undo a part of the spread. */
    private static final int MAX_ROUNDS = 4;

    private final TaskPlan plan;
    private final PreviousTarget before;
    private final TaskCopies states;
    private final int copies;

    /** Finds the member that a standby should move to; empty if it should stay. */
    private interface Destination {
        Optional<MemberSlot> of(int task, MemberSlot from);
    }

    StandbyPlacement(TaskPlan plan, PreviousTarget before, TaskCopies states, TaskAssignor.Replicas copies) {
        this.plan = plan;
        this.before = before;
        this.states = states;
        this.copies = copies.standbys();
    }

    /** @param shared the tasks that the assignor splits evenly */
    void place(IntPredicate shared) {
        if (copies == 0) {
            return;
        }
        int[] lacking = new int[plan.table.size()];
        for (int task : plan.table.byPartition()) {
            if (plan.table.isStateful(task)) {
                lacking[task] = copies - keep(task);
            }
        }
        for (int task = 0; task < lacking.length; task++) {
            lacking[task] -= fill(task, lacking[task], this::withState);
        }
        for (int task : byOwner(lacking)) {
            fill(task, lacking[task], this::leastLoaded);
        }
        level();
        spread(shared, Moves.FREE);
    }

    /**
     * Moves standbys that have caught up, where that saves a start without state. This is for an assignor without warm-ups. It does not pay
     * with several standbys, which leave few tasks at risk, or with many processes, of which only one is lost next.
     */
    void spreadFurther(IntPredicate shared) {
        boolean moved = copies == 1 && plan.processes.size() <= MAX_PROCESSES_TO_RESTORE_FOR;
        for (int round = 0; moved && round < MAX_ROUNDS; round++) {
            moved = spread(shared, Moves.RESTORING);
        }
    }

    private boolean spread(IntPredicate shared, Moves allowed) {
        boolean moved = new StandbySpread(plan, states, shared, allowed).improve();
        if (moved) {
            level();
        }
        return moved;
    }

    /**
     * The tasks that lack a copy, by process and within it by member. The least loaded members take turns, which spreads each one's. The
     * sessions of a dead process's members end one by one.
     */
    private List<Integer> byOwner(int[] lacking) {
        Comparator<MemberSlot> owners =
                Comparator.<MemberSlot>comparingInt(slot -> slot.process.index).thenComparingInt(slot -> slot.index);
        return IntStream.range(0, lacking.length)
                .filter(task -> lacking[task] > 0)
                .boxed()
                .sorted(Comparator.comparing(plan::owner, Comparator.nullsFirst(owners)))
                .toList();
    }

    /** Keeps a copy in place if no other process has more diverse tags, or if it is about to become active; returns how many were kept. */
    private int keep(int task) {
        List<MemberSlot> had = new ArrayList<>(before.standbys(task));
        int kept = 0;
        for (MemberSlot slot : before.standbys(task)) {
            if (isAboutToRun(slot, task) && !plan.hasCopy(slot.process, task)) {
                plan.giveStandby(slot, task);
                kept++;
            }
        }
        while (kept < copies && !had.isEmpty()) {
            MemberSlot best = best(had, task);
            had.remove(best);
            if (!plan.hasCopy(best.process, task)
                    && difference(best.process, task) >= plan.tags.bestDifference(plan.holders(task))) {
                plan.giveStandby(best, task);
                kept++;
            }
        }
        return kept;
    }

    private MemberSlot best(List<MemberSlot> some, int task) {
        return some.size() == 1
                ? some.get(0)
                : some.stream()
                        .max(Comparator.<MemberSlot>comparingInt(slot -> difference(slot.process, task))
                                .thenComparingInt(slot -> -slot.index))
                        .orElseThrow();
    }

    private boolean isAboutToRun(MemberSlot slot, int task) {
        return plan.runsElsewhere(task) && plan.requireOwner(task).process == slot.process;
    }

    /** Returns how many copies found a place. */
    private int fill(int task, int lacking, IntFunction<Optional<MemberSlot>> places) {
        for (int copy = 0; copy < lacking; copy++) {
            Optional<MemberSlot> place = places.apply(task);
            if (place.isEmpty()) {
                return copy;
            }
            plan.giveStandby(place.get(), task);
        }
        return lacking;
    }

    private Optional<MemberSlot> leastLoaded(int task) {
        List<ProcessSlot> holders = plan.holders(task);
        return plan.leastLoadedWithout(task, holders, plan.tags.bestDifference(holders));
    }

    /** A member of the process with most of the task's state, unless another process has more diverse tags. */
    private Optional<MemberSlot> withState(int task) {
        List<ProcessSlot> holders = plan.holders(task);
        return withState(task, holders, plan.tags.bestDifference(holders), Integer.MAX_VALUE);
    }

    private Optional<MemberSlot> withState(int task, List<ProcessSlot> others, int minDifference, int maxLoad) {
        MemberSlot best = null;
        long bestCost = Long.MAX_VALUE;
        for (Copy copy : states.of(task)) {
            ProcessSlot process = copy.process;
            if (!process.hasEligibleMembers()
                    || process.eligibleMembers().first().load > maxLoad
                    || others.contains(process)) {
                continue;
            }
            MemberSlot slot = process.eligibleMembers().first();
            long cost = states.cost(copy, task);
            boolean isBetter = best == null || cost < bestCost || (cost == bestCost && slot.load < best.load);
            if (isBetter && plan.tags.difference(process.location, others) >= minDifference) {
                best = slot;
                bestCost = cost;
            }
        }
        return Optional.ofNullable(best);
    }

    /** In how many tags the process differs from all that have a copy of the task. */
    private int difference(ProcessSlot process, int task) {
        return plan.tags.difference(process.location, plan.holders(task));
    }

    /**
     * Moves copies to members with at least two fewer. Moves that restore nothing come first: to a process that has the state, or from
     * one that has none yet. Members above every even share give first, so that no member gives a copy only to get another.
     */
    private void level() {
        int share = plan.members.stream().mapToInt(slot -> slot.load).sum() / plan.members.size();
        Destination ofColdCopy =
                (task, from) -> states.find(from.process, task) == null ? toLeastLoaded(task, from) : Optional.empty();
        boolean moved = true;
        while (moved) {
            moved = level(share + 1, this::toState);
            moved |= level(share, this::toState);
            moved |= level(share, ofColdCopy);
            moved |= level(share + 1, this::toLeastLoaded);
            moved |= level(share, this::toLeastLoaded);
            moved |= level(0, this::toLeastLoaded);
        }
    }

    /** Returns whether a copy has moved. Only members above this load give one. */
    private boolean level(int load, Destination destination) {
        boolean moved = false;
        for (int task = plan.table.size() - 1; task >= 0; task--) {
            for (int place = 0; place < plan.standbyCount(task); place++) {
                MemberSlot from = plan.standby(task, place);
                Optional<MemberSlot> to =
                        from.load > load && mayGive(from, task) ? destination.of(task, from) : Optional.empty();
                if (to.isPresent()) {
                    plan.moveStandby(task, place, to.get());
                    moved = true;
                }
            }
        }
        return moved;
    }

    private boolean mayGive(MemberSlot from, int task) {
        return !isAboutToRun(from, task) && from.load >= plan.leastLoad() + 2L;
    }

    /** The copy's own process has the state too, and may have a member with room. */
    private Optional<MemberSlot> toState(int task, MemberSlot from) {
        List<ProcessSlot> others = othersThan(from, task);
        if (from.process.hasEligibleMembers() && from.process.eligibleMembers().first().load <= from.load - 2) {
            return Optional.of(from.process.eligibleMembers().first());
        }
        return withState(task, others, plan.tags.difference(from.process.location, others), from.load - 2);
    }

    private Optional<MemberSlot> toLeastLoaded(int task, MemberSlot from) {
        List<ProcessSlot> others = othersThan(from, task);
        return plan.leastLoadedWithout(task, others, plan.tags.difference(from.process.location, others))
                .filter(to -> to.load <= from.load - 2);
    }

    private List<ProcessSlot> othersThan(MemberSlot slot, int task) {
        List<ProcessSlot> others = plan.holders(task);
        others.removeIf(other -> other == slot.process);
        return others;
    }
}
