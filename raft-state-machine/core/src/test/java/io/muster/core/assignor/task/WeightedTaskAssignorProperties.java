package io.muster.core.assignor.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.assignor.task.TaskAssignor.LocalState;
import io.muster.core.assignor.task.TaskAssignor.Member;
import io.muster.core.assignor.task.TaskAssignor.Replicas;
import io.muster.core.assignor.task.TaskAssignor.Subtopology;
import io.muster.core.assignor.task.TaskAssignor.Tasks;
import io.muster.core.collection.PersistentMap;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.load.LoadMove;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.LoadWeights;
import io.muster.testing.ManySeeds;
import io.muster.testing.PropertySeeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;

@AddLifecycleHook(PropertySeeds.class)
@ManySeeds
class WeightedTaskAssignorProperties {
    @Property(tries = 500)
    void assign_throughAnyLife_keepsCopiesApart_andComesToRest(@ForAll long seed) {
        Random random = new Random(seed);
        StatefulLife life = new StatefulLife(random, random.nextBoolean());
        TreeMap<String, List<Integer>> byKey = new TreeMap<>();
        life.subtopologies.forEach(each -> byKey.put(
                each.id(), random.ints(each.taskCount(), 0, 400).boxed().toList()));
        LoadPlan plan = new LoadPlan(new LoadWeights(byKey, new TreeMap<>()), List.of());
        for (int round = 0; round < 6; round++) {
            life.change();
            SortedMap<String, TaskAssignment> before = new TreeMap<>();
            for (int step = 0; ; step++) {
                Tasks tasks = life.tasks();
                List<LoadMove> left = new ArrayList<>();

                SortedMap<String, TaskAssignment> assigned =
                        new WeightedTaskAssignor(plan, id -> id, PersistentMap.empty(), left::add).assign(tasks);

                AssignmentChecks checks =
                        new AssignmentChecks(tasks, assigned).complete().copiesApart();
                long moves = left.stream()
                        .filter(move -> !move.from().equals(move.to()))
                        .count();
                assertThat(assigned.values().stream()
                                .mapToInt(mine -> mine.warmup().size())
                                .sum())
                        .isEqualTo(Math.min((int) moves, life.copies.warmups()));
                assertThat(step).isLessThan(50);
                plan = new LoadPlan(plan.weights(), left);
                if (left.isEmpty() && assigned.equals(before)) {
                    checks.zonesApart();
                    break;
                }
                life.follow(assigned);
                life.restore(true);
                before = assigned;
            }
        }
    }

    @Example
    void newcomer_getsItsShareOfEachSubtopology_alsoIfThatNeedsWarmUps() {
        List<Subtopology> subtopologies =
                List.of(new Subtopology("cheap", 6, false), new Subtopology("costly", 6, true));
        Replicas copies = new Replicas(0, 6, List.of());
        TaskAssignor assignor = new WeightedTaskAssignor(LoadPlan.NONE, id -> id, PersistentMap.empty(), move -> {});
        TreeMap<String, Member> members = new TreeMap<>();
        members.put("old", member("p1", TaskAssignment.EMPTY));
        members.put(
                "old",
                member(
                        "p1",
                        assignor.assign(new Tasks(members, subtopologies, copies))
                                .get("old")));
        members.put("new", member("p2", TaskAssignment.EMPTY));

        TaskAssignment share =
                assignor.assign(new Tasks(members, subtopologies, copies)).get("new");

        assertThat(List.of(share.active().size(), share.warmup().size())).containsExactly(3, 3);
    }

    private static Member member(String process, TaskAssignment tasks) {
        return new Member(
                process, tasks, new TreeMap<>(), true, new LocalState(tasks.active(), tasks.active(), List.of(), true));
    }
}
