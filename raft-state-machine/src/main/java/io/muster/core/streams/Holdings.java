package io.muster.core.streams;

import io.muster.core.Topology;
import io.muster.core.Topology.Subtopology;
import io.muster.core.Topology.TaskId;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The tasks held by all members except one. During a topology update, different tasks of two topologies may read the same partition;
 * that partition also counts as held.
 *
 * @param memberId the member that is left out
 */
record Holdings(StreamsGroup group, String memberId) {
    /** Tests whether an active task is blocked: another member runs it or reads its partitions, or this process has a copy. */
    BiPredicate<String, Integer> blocksActive(String processId, Topology topology) {
        return (subtopology, partition) -> {
            TaskId task = new TaskId(subtopology, partition);
            return runners(task).findAny().isPresent()
                    || isOf(keepers(task), processId)
                    || (group.topologies().areMany() && isReadByOther(task, topology));
        };
    }

    /** Tests whether a standby or warm-up is blocked because this process already has the task. */
    BiPredicate<String, Integer> blocksSpare(String processId) {
        return (subtopology, partition) -> {
            TaskId task = new TaskId(subtopology, partition);
            return isOf(runners(task), processId) || isOf(keepers(task), processId);
        };
    }

    private Stream<StreamsMember> runners(TaskId task) {
        return others(group.members().holders().active().find(task).orElse(List.of()));
    }

    private Stream<StreamsMember> keepers(TaskId task) {
        return others(group.members().holders().spare().find(task).orElse(List.of()));
    }

    private Stream<StreamsMember> others(List<String> holders) {
        return holders.stream()
                .filter(holder -> !holder.equals(memberId))
                .flatMap(holder -> group.members().find(holder).stream());
    }

    private static boolean isOf(Stream<StreamsMember> members, String processId) {
        return members.anyMatch(member -> member.profile().processId().equals(processId));
    }

    /** Whether a different task of another topology is reading any of this task's partitions. */
    private boolean isReadByOther(TaskId task, Topology topology) {
        return sources(topology, task.subtopologyId()).stream()
                .anyMatch(topic -> readersElsewhere(topology, topic)
                        .map(subtopology -> new TaskId(subtopology, task.partition()))
                        .anyMatch(reader -> runners(reader)
                                .anyMatch(member -> sources(group.topologyOf(member), reader.subtopologyId())
                                        .contains(topic))));
    }

    /** The ids of subtopologies that read the topic in any topology of the group, but not in this one. */
    private Stream<String> readersElsewhere(Topology topology, String topic) {
        return group.topologies().byEpoch().values().stream()
                .flatMap(any -> any.subtopologies().stream())
                .filter(subtopology -> subtopology.allSources().contains(topic))
                .map(Subtopology::id)
                .filter(id -> !sources(topology, id).contains(topic))
                .distinct();
    }

    private static List<String> sources(Topology topology, String subtopologyId) {
        return topology.find(subtopologyId).map(Subtopology::allSources).orElse(List.of());
    }
}
