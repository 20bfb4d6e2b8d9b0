package io.muster.core.assignor.task;

import io.muster.core.assignor.task.TaskAssignor.LocalState;
import io.muster.core.assignor.task.TaskAssignor.Member;
import io.muster.core.assignor.task.TaskAssignor.Replicas;
import io.muster.core.assignor.task.TaskAssignor.Subtopology;
import io.muster.core.assignor.task.TaskAssignor.Tasks;
import io.muster.core.collection.Partitions;
import io.muster.core.value.assignment.TaskAssignment;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** A stateful application whose copies all catch up between two rebalances, and whose instances keep no unused state. */
final class SteadyApplication {
    private final TaskAssignor assignor;
    private final int threads;
    private final List<Subtopology> subtopologies;
    private final Replicas copies;
    private SortedMap<String, TaskAssignment> assigned = new TreeMap<>();
    private int started;
    private int restored;

    SteadyApplication(TaskAssignor assignor, int threads, int tasks, int standbys) {
        this.assignor = assignor;
        this.threads = threads;
        this.subtopologies = List.of(new Subtopology("0", tasks, true));
        this.copies = new Replicas(standbys, 2, List.of());
    }

    /** Starts instances together. */
    void start(int instances) {
        for (int instance = 0; instance < instances; instance++, started++) {
            for (int thread = 0; thread < threads; thread++) {
                assigned.put("p" + started + "/" + thread, TaskAssignment.EMPTY);
            }
        }
        settle();
    }

    void stop(String process) {
        assigned = without(process);
        settle();
    }

    List<String> processes() {
        return assigned.keySet().stream()
                .map(SteadyApplication::processOf)
                .distinct()
                .toList();
    }

    /** How many copies were started in a process that had none. */
    int restored() {
        return restored;
    }

    /** Over the loss of each instance: the tasks that would start or warm up without state. */
    int coldStarts() {
        return coldStarts(processes());
    }

    int coldStarts(List<String> losses) {
        int cold = 0;
        for (String lost : losses) {
            SortedMap<String, TaskAssignment> left = without(lost);
            for (var next : assignor.assign(tasks(left)).entrySet()) {
                cold += next.getValue()
                        .active()
                        .plus(next.getValue().warmup())
                        .minus(stateOf(left, next.getKey()))
                        .size();
            }
        }
        return cold;
    }

    /** Over the loss of each instance, one thread per rebalance: the tasks that would run without state. No copy catches up meanwhile. */
    int stalledTasks() {
        int cold = 0;
        for (String lost : processes()) {
            SortedMap<String, TaskAssignment> left = new TreeMap<>(assigned);
            for (int thread = 0; thread < threads; thread++) {
                left.remove(lost + "/" + thread);
                left = new TreeMap<>(assignor.assign(tasks(left, assigned)));
            }
            for (var last : left.entrySet()) {
                cold += last.getValue()
                        .active()
                        .minus(stateOf(assigned, last.getKey()))
                        .size();
            }
        }
        return cold;
    }

    private void settle() {
        for (int round = 0; round < 200; round++) {
            SortedMap<String, TaskAssignment> next = assignor.assign(tasks(assigned));
            if (next.equals(assigned)) {
                return;
            }
            next.forEach((id, mine) ->
                    restored += mine.all().minus(stateOf(assigned, id)).size());
            assigned = new TreeMap<>(next);
        }
        throw new AssertionError("the assignment does not settle: " + assigned);
    }

    private SortedMap<String, TaskAssignment> without(String process) {
        TreeMap<String, TaskAssignment> left = new TreeMap<>(assigned);
        left.keySet().removeIf(id -> processOf(id).equals(process));
        return left;
    }

    private Tasks tasks(SortedMap<String, TaskAssignment> held) {
        return tasks(held, held);
    }

    private Tasks tasks(SortedMap<String, TaskAssignment> held, SortedMap<String, TaskAssignment> caughtUp) {
        TreeMap<String, Member> members = new TreeMap<>();
        held.forEach((id, mine) -> members.put(
                id,
                new Member(
                        processOf(id),
                        mine,
                        new TreeMap<>(),
                        true,
                        new LocalState(mine.active(), stateOf(caughtUp, id), List.of(), true))));
        return new Tasks(members, subtopologies, copies);
    }

    /** What the member's process has a copy of. */
    private Partitions<String> stateOf(SortedMap<String, TaskAssignment> held, String memberId) {
        Partitions<String> state = Partitions.none();
        for (int thread = 0; thread < threads; thread++) {
            state = state.plus(Objects.requireNonNull(held.get(processOf(memberId) + "/" + thread))
                    .all());
        }
        return state;
    }

    private static String processOf(String memberId) {
        return memberId.substring(0, memberId.indexOf('/'));
    }
}
