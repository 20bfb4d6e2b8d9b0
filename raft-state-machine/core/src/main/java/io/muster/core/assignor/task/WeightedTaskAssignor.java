package io.muster.core.assignor.task;

import io.muster.core.assignor.task.MemberSlot.ProcessSlot;
import io.muster.core.assignor.task.TaskCopies.Copy;
import io.muster.core.collection.Partitions;
import io.muster.core.collection.PersistentMap;
import io.muster.core.load.Layout;
import io.muster.core.load.WeightedPlacement;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.load.LoadMove;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.UnitId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Stands in for the built-in assignors in a group that is assigned by load (ADR 31). A task with state stays where it is until its next
 * owner has caught up. If that could never be seen, a planned move is given up. Only a newcomer then starts tasks cold, as it would with
 * the other assignors. A member is a newcomer while it has no tasks, or has not got all of its first share. All members must take new tasks.
 *
 * @param stableIds by member id, the ids that the plan's capacities use
 * @param givenUp by member id, the tasks that it does not warm up again
 * @param movesLeft receives the moves that wait for a warm-up, which the next plan must contain. A move from a member to itself precedes
 *     those of a newcomer, and marks it as one.
 */
public record WeightedTaskAssignor(
        LoadPlan loadPlan,
        UnaryOperator<String> stableIds,
        PersistentMap<String, Partitions<String>> givenUp,
        Consumer<LoadMove> movesLeft)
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
        Set<String> newcomers = newcomers(layout);
        List<Integer> waiting = placeActive(layout, owners(layout, newcomers), newcomers);
        waiting.stream()
                .sorted(Comparator.comparing(task -> layout.before.warmup(task) != plan.owner(task)))
                .limit(tasks.copies().warmups())
                .forEachOrdered(task -> plan.warmUp(task, plan.requireOwner(task)));
        new StandbyPlacement(plan, layout.before, layout.copies, tasks.copies()).place(task -> true);
        return plan.assignment();
    }

    /** The ids of the newcomers that wait for tasks of their first share. */
    public static Set<String> waitingNewcomers(LoadPlan plan) {
        return plan.moves().stream()
                .filter(move -> move.from().equals(move.to()))
                .map(LoadMove::to)
                .collect(Collectors.toSet());
    }

    private Set<String> newcomers(TaskLayout layout) {
        Set<String> newcomers = new HashSet<>();
        layout.plan.members.forEach(slot -> newcomers.add(slot.memberId));
        homes(layout, task -> true).forEach(slot -> newcomers.remove(slot.memberId));
        newcomers.addAll(waitingNewcomers(loadPlan));
        return newcomers;
    }

    /** Has a member once for each of these tasks that it has. */
    private static Stream<MemberSlot> homes(TaskLayout layout, IntPredicate tasks) {
        return IntStream.range(0, layout.plan.table.size())
                .filter(tasks)
                .mapToObj(layout::home)
                .filter(Objects::nonNull);
    }

    private int[] owners(TaskLayout layout, Set<String> newcomers) {
        List<Layout.Member> members = layout.plan.members.stream()
                .map(slot -> new Layout.Member(slot.memberId, stableIds.apply(slot.memberId), true))
                .toList();
        Set<MemberSlot> withOne = new HashSet<>();
        Set<ProcessSlot> donors = homes(layout, layout.plan.table::isStateful)
                .filter(slot -> !withOne.add(slot))
                .map(slot -> slot.process)
                .collect(Collectors.toSet());
        return WeightedPlacement.owners(
                new Layout(members, layout.units(), new NearState(layout, newcomers, donors), ""), loadPlan);
    }

    private boolean isGivenUp(MemberSlot slot, UnitId task) {
        return givenUp.find(slot.memberId).orElse(Partitions.none()).contains(task.key(), task.number());
    }

    /** Returns the tasks that wait for their owners to warm up. */
    private List<Integer> placeActive(TaskLayout layout, int[] owners, Set<String> newcomers) {
        TaskPlan plan = layout.plan;
        int[] counts = new int[plan.members.size()];
        homes(layout, task -> true).forEach(slot -> counts[slot.index]++);
        Set<String> unmarked = new HashSet<>(newcomers);
        List<Integer> waiting = new ArrayList<>();
        for (int task = 0; task < owners.length; task++) {
            MemberSlot owner = plan.members.get(owners[task]);
            MemberSlot runner = runner(layout, task, owner);
            if (runner == owner) {
                plan.giveActive(owner, task);
            } else if (layout.canWarmUp(owner, task, runner) && !isGivenUp(owner, layout.idOf(task))) {
                plan.giveActive(owner, task);
                plan.runElsewhere(task, runner);
                waiting.add(task);
                if (unmarked.remove(owner.memberId)) {
                    movesLeft.accept(new LoadMove(layout.idOf(task), owner.memberId, owner.memberId));
                }
                movesLeft.accept(new LoadMove(layout.idOf(task), runner.memberId, owner.memberId));
            } else if (runner == layout.home(task) && newcomers.contains(owner.memberId) && counts[runner.index] > 1) {
                // Taking a member's last task would only swap which one is idle.
                counts[runner.index]--;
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

    /**
     * A task with state prefers the processes that have some of it. One that has lost its member prefers those that have most.
     *
     * @param donors the processes in which a thread has several tasks with state
     */
    private record NearState(TaskLayout layout, Set<String> newcomers, Set<ProcessSlot> donors) implements Layout.Fit {
        /** A newcomer leaves the tasks in its process's memory alone if it can warm up those of another process. */
        @Override
        public boolean allows(int task, int member) {
            MemberSlot slot = layout.plan.members.get(member);
            boolean canWarmUpOthers = layout.warmups > 0 && donors.size() > (donors.contains(slot.process) ? 1 : 0);
            return layout.allows(task, member)
                    || (newcomers.contains(slot.memberId) && !(canWarmUpOthers && isInOtherThreadsMemory(task, slot)));
        }

        private boolean isInOtherThreadsMemory(int task, MemberSlot slot) {
            MemberSlot home = layout.home(task);
            return home != null
                    && home.process == slot.process
                    && slot.member.state().reports()
                    && !layout.allows(task, slot.index);
        }

        @Override
        public boolean isPreferenceLasting() {
            return false;
        }

        @Override
        public boolean hasPreference(int task) {
            return layout.plan.table.isStateful(task) && !layout.copies.of(task).isEmpty();
        }

        @Override
        public boolean prefers(int task, int member) {
            TaskCopies copies = layout.copies;
            MemberSlot slot = layout.plan.members.get(member);
            Copy copy = hasPreference(task) ? copies.find(slot.process, task) : null;
            return copy != null
                    && !isInOtherThreadsMemory(task, slot)
                    && (copy.isReady
                            || layout.home(task) != null
                            || copies.of(task).stream()
                                    .allMatch(other -> copies.cost(other, task) >= copies.cost(copy, task)));
        }
    }
}
