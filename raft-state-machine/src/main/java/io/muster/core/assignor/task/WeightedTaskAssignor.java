package io.muster.core.assignor.task;

import io.muster.core.assignor.task.TaskCopies.Copy;
import io.muster.core.load.Layout;
import io.muster.core.load.WeightedPlacement;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.load.LoadMove;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.UnitId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the built-in assignors in a group that is assigned by load (ADR 31). A task with state stays where it is until its next
 * owner has caught up. If that could never be seen, a planned move is given up. Only a member without tasks then starts some cold, as it
 * would with the other assignors. All members must take new tasks.
 *
 * @param stableIds by member id, the ids that the plan's capacities use
 * @param movesLeft receives the moves that wait for a warm-up, which the next plan must contain
 */
public record WeightedTaskAssignor(LoadPlan loadPlan, UnaryOperator<String> stableIds, Consumer<LoadMove> movesLeft)
        implements TaskAssignor {
    @Override
    public String name() {
        return "weighted";
    }

    @Override
    public boolean followsLag() {
        return true;
    }

    @Override
    public SortedMap<String, TaskAssignment> assign(Tasks tasks) {
        TaskLayout layout = new TaskLayout(tasks);
        TaskPlan plan = layout.plan;
        List<Integer> waiting = placeActive(layout, owners(layout));
        waiting.stream()
                .sorted(Comparator.comparing(task -> layout.before.warmup(task) != plan.owner(task)))
                .limit(tasks.copies().warmups())
                .forEachOrdered(task -> plan.warmUp(task, plan.requireOwner(task)));
        new StandbyPlacement(plan, layout.before, layout.copies, tasks.copies()).place(task -> true);
        return plan.assignment();
    }

    private int[] owners(TaskLayout layout) {
        List<Layout.Member> members = layout.plan.members.stream()
                .map(slot -> new Layout.Member(slot.memberId, stableIds.apply(slot.memberId), true))
                .toList();
        Map<String, Integer> indexes = new HashMap<>();
        layout.plan.members.forEach(slot -> indexes.put(slot.memberId, slot.index));
        List<LoadMove> possible = loadPlan.moves().stream()
                .filter(move -> isPossible(layout, move.unit(), indexes.get(move.to())))
                .toList();
        return WeightedPlacement.owners(
                new Layout(members, layout.units(), new NearState(layout), ""),
                new LoadPlan(loadPlan.weights(), possible));
    }

    private static boolean isPossible(TaskLayout layout, UnitId unit, @Nullable Integer to) {
        int task = layout.plan.table.find(unit.key(), unit.number());
        return to != null && task != TaskTable.NONE && layout.allows(task, to);
    }

    /** Returns the tasks that wait for their owners to warm up. */
    private List<Integer> placeActive(TaskLayout layout, int[] owners) {
        TaskPlan plan = layout.plan;
        int[] counts = new int[plan.members.size()];
        for (int task = 0; task < owners.length; task++) {
            MemberSlot home = layout.home(task);
            counts[home == null ? owners[task] : home.index]++;
        }
        List<Integer> waiting = new ArrayList<>();
        for (int task = 0; task < owners.length; task++) {
            MemberSlot owner = plan.members.get(owners[task]);
            MemberSlot runner = runner(layout, task, owner);
            if (runner == owner) {
                plan.giveActive(owner, task);
            } else if (layout.canWarmUp(owner, task, runner)) {
                plan.giveActive(owner, task);
                plan.runElsewhere(task, runner);
                waiting.add(task);
                movesLeft.accept(new LoadMove(layout.idOf(task), runner.memberId, owner.memberId));
            } else if (runner == layout.home(task) && counts[runner.index] > counts[owner.index] + 1) {
                // The plan's own moves are all possible, so this is the share of a member without tasks.
                counts[runner.index]--;
                counts[owner.index]++;
                plan.giveActive(owner, task);
            } else {
                plan.giveActive(runner, task);
            }
        }
        return waiting;
    }

    /** The member that can run the task now: its next owner, its last one, or one with a copy. The next owner if there is none. */
    private static MemberSlot runner(TaskLayout layout, int task, MemberSlot owner) {
        if (layout.isReady(owner, task)) {
            return owner;
        }
        MemberSlot home = layout.home(task);
        return home != null
                ? home
                : layout.copies.of(task).stream()
                        .flatMap(copy -> copy.process.members.stream())
                        .filter(slot -> layout.isReady(slot, task))
                        .min(MemberSlot.BY_LOAD)
                        .orElse(owner);
    }

    /** A task with state prefers the processes that have some of it. One that has lost its member prefers those that have most. */
    private record NearState(TaskLayout layout) implements Layout.Fit {
        @Override
        public boolean allows(int task, int member) {
            return true;
        }

        @Override
        public boolean hasPreference(int task) {
            return layout.plan.table.isStateful(task) && !layout.copies.of(task).isEmpty();
        }

        @Override
        public boolean prefers(int task, int member) {
            TaskCopies copies = layout.copies;
            Copy copy = hasPreference(task) ? copies.find(layout.plan.members.get(member).process, task) : null;
            return copy != null
                    && (copy.isReady
                            || layout.home(task) != null
                            || copies.of(task).stream()
                                    .allMatch(other -> copies.cost(other, task) >= copies.cost(copy, task)));
        }
    }
}
