package io.muster.core.streams;

import io.muster.core.TargetComputation;
import io.muster.core.TargetComputation.ComputedTarget;
import io.muster.core.TaskAssignment;
import io.muster.core.assignor.TaskAssignor;
import io.muster.core.group.LargeTargets;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The target assignment of a Streams group.
 *
 * @param computedFor the group that it was computed for
 */
record StreamsTarget(StreamsGroup computedFor, SortedMap<String, TaskAssignment> byMember) implements ComputedTarget {
    /**
     * Computes the target of this group.
     *
     * @param tasks the assignor's input; empty if the group is not ready
     */
    record Computation(StreamsGroup group, TaskAssignor assignor, Optional<TaskAssignor.Tasks> tasks)
            implements TargetComputation {
        @Override
        public StreamsTarget compute() {
            TreeMap<String, TaskAssignment> target = new TreeMap<>();
            tasks.ifPresent(some -> target.putAll(assignor.assign(some)));
            if (target.size() < group.members().size()) {
                group.members().all().forEach(member -> target.putIfAbsent(member.id(), TaskAssignment.EMPTY));
            }
            return new StreamsTarget(group, target);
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
