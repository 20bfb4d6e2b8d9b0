package io.muster.core.streams.assignment;

import io.muster.core.assignor.task.DrainingTaskAssignor;
import io.muster.core.assignor.task.StickyTaskAssignor;
import io.muster.core.assignor.task.TaskAssignor;
import io.muster.core.assignor.task.TaskAssignor.Member;
import io.muster.core.assignor.task.TaskAssignor.Subtopology;
import io.muster.core.assignor.task.TaskAssignor.Tasks;
import io.muster.core.collection.PartitionNumbers;
import io.muster.core.collection.Partitions;
import io.muster.core.group.Eligibility;
import io.muster.core.group.Eligibility.Candidates;
import io.muster.core.pool.Sides;
import io.muster.core.pool.Units;
import io.muster.core.value.assignment.TaskAssignment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Applies {@link Eligibility} to a task assignor. With pools, it runs once for each side, with that side's tasks. To each run the other sides'
 * members count as drained, so a task that changes sides keeps running until its next owner has warmed up.
 */
record ConstrainedTasks(TaskAssignor assignor, Eligibility eligibility) {
    /** @param rows the partitions that the tasks read, by their subtopology id in the input */
    SortedMap<String, TaskAssignment> assign(Tasks tasks, Function<String, Units> rows) {
        Sides sides = eligibility.sides();
        List<Candidates<Member>> bySide = eligibility.bySide(tasks.members());
        Candidates<Member> rest = bySide.getLast();
        if (bySide.size() == 1) {
            return rest.drained().isEmpty()
                    ? assignor.assign(tasks)
                    : new DrainingTaskAssignor(assignor, rest.drained().keySet()).assign(tasks);
        }
        int[] readers = eligibility.readers(
                side -> canRun(bySide.get(side).staying()),
                side -> canRun(bySide.get(side).drained()));
        SortedMap<String, TaskAssignment> target = new TreeMap<>();
        BiConsumer<String, TaskAssignment> add = (id, some) -> target.merge(id, some, TaskAssignment::plus);
        for (int side = 0; side <= sides.rest(); side++) {
            Candidates<Member> members = bySide.get(side);
            List<Subtopology> own = tasksOf(tasks, rows, readers, side);
            if (!own.isEmpty()) {
                assign(tasks, members, own).forEach(add);
            } else if (sides.warmsUp(side)) {
                copies(members, tasks.subtopologies()).forEach(add);
            }
            if (!own.isEmpty() && lacksStandbys(tasks, side, members)) {
                copies(rest, own).forEach(add);
            }
        }
        return withoutCopiesOfOwnTasks(tasks, target);
    }

    /** A member of an older topology epoch takes nothing new, but keeps what it has. */
    private static boolean canRun(Map<String, Member> members) {
        return members.values().stream()
                .anyMatch(member ->
                        member.takesNew() || !member.previous().active().isEmpty());
    }

    private List<Subtopology> tasksOf(Tasks tasks, Function<String, Units> rows, int[] readers, int side) {
        List<Subtopology> own = new ArrayList<>();
        for (Subtopology all : tasks.subtopologies()) {
            Units row = rows.apply(all.id());
            PartitionNumbers numbers = all.numbers()
                    .filter(number -> readers[eligibility.sides().homeOf(row.topics(), row.from() + number)] == side);
            if (!numbers.isEmpty()) {
                own.add(new Subtopology(all.id(), all.taskCount(), all.stateful(), numbers));
            }
        }
        return own;
    }

    private SortedMap<String, TaskAssignment> assign(Tasks tasks, Candidates<Member> members, List<Subtopology> own) {
        boolean hasSuccessors = members.staying().values().stream().anyMatch(Member::takesNew);
        Set<String> leaving = new HashSet<>(tasks.members().keySet());
        leaving.removeIf(members.staying()::containsKey);
        return new DrainingTaskAssignor(assignor, leaving)
                .assign(new Tasks(hasSuccessors ? tasks.members() : members.all(), own, tasks.copies()));
    }

    /** A pool of one instance cannot have its own standbys, so the rest has them. The rest takes over if that instance fails. */
    private boolean lacksStandbys(Tasks tasks, int side, Candidates<Member> members) {
        Sides sides = eligibility.sides();
        return tasks.copies().standbys() > 0
                && side != sides.rest()
                && !sides.warmsUp(sides.rest())
                && members.staying().values().stream()
                                .map(Member::processId)
                                .distinct()
                                .count()
                        < 2;
    }

    /** Gives the side a standby of each of these tasks that has state, spread as the tasks would be. */
    private static Map<String, TaskAssignment> copies(Candidates<Member> side, List<Subtopology> some) {
        SortedMap<String, Member> members = new TreeMap<>(side.staying());
        members.values().removeIf(member -> !member.takesNew());
        if (members.isEmpty()) {
            return Map.of();
        }
        members.replaceAll((id, member) -> new Member(
                member.processId(),
                new TaskAssignment(member.previous().all(), Partitions.none(), Partitions.none()),
                member.clientTags(),
                true,
                member.state()));
        List<Subtopology> stateful = some.stream().filter(Subtopology::stateful).toList();
        SortedMap<String, TaskAssignment> copies =
                new TreeMap<>(new StickyTaskAssignor().assign(new Tasks(members, stateful, 0)));
        copies.replaceAll((id, own) -> new TaskAssignment(Partitions.none(), own.active(), Partitions.none()));
        return Collections.unmodifiableMap(copies);
    }

    /** A process has a task only once, and may still run one that waits for a warm-up on another side. */
    private static SortedMap<String, TaskAssignment> withoutCopiesOfOwnTasks(
            Tasks tasks, SortedMap<String, TaskAssignment> target) {
        UnaryOperator<String> processOf =
                id -> Objects.requireNonNull(tasks.members().get(id)).processId();
        Map<String, Partitions<String>> active = new HashMap<>();
        target.forEach((id, some) -> active.merge(processOf.apply(id), some.active(), Partitions::plus));
        target.replaceAll((id, some) -> new TaskAssignment(
                some.active(),
                some.standby().minus(active.getOrDefault(processOf.apply(id), Partitions.none())),
                some.warmup()));
        return target;
    }
}
