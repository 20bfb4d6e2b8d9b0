package io.muster.core.streams;

import io.muster.core.assignor.task.TaskAssignor;
import io.muster.core.group.FrozenTarget;
import io.muster.core.group.LargeTargets;
import io.muster.core.message.TargetComputation;
import io.muster.core.message.TargetComputation.ComputedTarget;
import io.muster.core.value.FreezeState;
import io.muster.core.value.TaskAssignment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The target assignment of a Streams group.
 *
 * @param computedFor the group that it was computed for
 */
record StreamsTarget(StreamsGroup computedFor, SortedMap<String, TaskAssignment> byMember, FrozenTarget.Filled filled)
        implements ComputedTarget {
    /**
     * Computes the target of this group.
     *
     * @param input empty if the group is not ready
     */
    record Computation(StreamsGroup group, TaskAssignor assignor, Optional<AssignorInput> input, FreezeState freeze)
            implements TargetComputation {
        @Override
        public StreamsTarget compute() {
            return input.filter(unused -> freeze.isFrozen())
                    .map(AssignorInput::tasks)
                    .flatMap(this::frozen)
                    .orElseGet(this::byAssignor);
        }

        /** A topology update is left to the assignor, which knows what members of other epochs may run. */
        private Optional<StreamsTarget> frozen(TaskAssignor.Tasks tasks) {
            if (!tasks.members().values().stream().allMatch(TaskAssignor.Member::takesNew)) {
                return Optional.empty();
            }
            List<FrozenTarget.Holder> holders = group.members().all().stream()
                    .map(member -> new FrozenTarget.Holder(member.origin(), member.target(), subtopology -> true))
                    .toList();
            Map<String, Integer> counts = tasks.subtopologies().stream()
                    .collect(Collectors.toMap(TaskAssignor.Subtopology::id, TaskAssignor.Subtopology::taskCount));
            return FrozenTarget.of(freeze, holders, counts)
                    .map(kept -> new StreamsTarget(group, kept.byMember(), kept.filled()));
        }

        /** The assignor's target, whether or not the group is frozen. */
        StreamsTarget byAssignor() {
            TreeMap<String, TaskAssignment> target = new TreeMap<>();
            input.ifPresent(some -> target.putAll(assignor.assign(some.tasks())));
            if (target.size() < group.members().size()) {
                group.members().all().forEach(member -> target.putIfAbsent(member.id(), TaskAssignment.EMPTY));
            }
            return new StreamsTarget(group, target, FrozenTarget.Filled.all(freeze));
        }
    }

    @Override
    public int groupEpoch() {
        return computedFor.groupEpoch();
    }

    /** Maps the target onto the group's current members; empty if one has left or the topology has changed. */
    Optional<SortedMap<String, TaskAssignment>> fittedTo(StreamsGroup now) {
        boolean sameTasks = computedFor.status().topologyInForce()
                        == now.status().topologyInForce()
                && computedFor.status().validatedTopologyEpoch() == now.status().validatedTopologyEpoch();
        return sameTasks ? LargeTargets.fitted(byMember, computedFor, now) : Optional.empty();
    }
}
