package io.muster.core.streams;

import io.muster.core.collection.PersistentMap;
import io.muster.core.message.StreamsGroupRecord.MemberSet;
import io.muster.core.topology.IndexedTopology;
import io.muster.core.value.Topology;
import io.muster.core.value.Topology.Subtopology;
import io.muster.core.value.Topology.TaskId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The tasks held by all members except one. During a topology update, different tasks of two topologies may read the same partition;
 * that partition also counts as held.
 *
 * @param memberId the member that is left out
 */
record OtherMembersTasks(StreamsGroup group, String memberId) {
    /** Tests whether an active task is blocked: another member runs it or reads its partitions, or this process has a copy. */
    BiPredicate<String, Integer> blocksActive(String processId, Topology topology) {
        Predicate<TaskId> isReadByOther = group.topologies().areMany() ? readByOthers(topology) : task -> false;
        return (subtopology, partition) -> {
            TaskId task = new TaskId(subtopology, partition);
            return isRun(task, member -> true) || isKept(task, processId) || isReadByOther.test(task);
        };
    }

    /** Tests whether a standby or warm-up is blocked because this process already has the task. */
    BiPredicate<String, Integer> blocksStandby(String processId) {
        return (subtopology, partition) -> {
            TaskId task = new TaskId(subtopology, partition);
            return isRun(task, member -> member.processId().equals(processId)) || isKept(task, processId);
        };
    }

    private boolean isRun(TaskId task, Predicate<MemberSet> by) {
        return isHeld(group.members().holders().active(), task, by);
    }

    private boolean isKept(TaskId task, String processId) {
        return isHeld(
                group.members().holders().standby(),
                task,
                member -> member.processId().equals(processId));
    }

    private boolean isHeld(PersistentMap<TaskId, List<String>> holders, TaskId task, Predicate<MemberSet> by) {
        for (String holder : holders.find(task).orElse(List.of())) {
            if (!holder.equals(memberId)
                    && group.members().index().profile(holder).filter(by).isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** Tests whether a different task of another topology is reading any of a task's partitions. Looks at each partition once. */
    private Predicate<TaskId> readByOthers(Topology topology) {
        IndexedTopology own = group.topologies().indexOf(topology);
        Map<String, MovedTopic> byTopic = new HashMap<>();
        Map<String, List<MovedTopic>> bySubtopology = new HashMap<>();
        Function<String, List<MovedTopic>> movedSources =
                id -> topology.find(id).map(Subtopology::allSources).orElse(List.of()).stream()
                        .map(topic -> byTopic.computeIfAbsent(topic, name -> moved(own, name)))
                        .filter(topic -> !topic.readers().isEmpty())
                        .toList();
        return task -> bySubtopology.computeIfAbsent(task.subtopologyId(), movedSources).stream()
                .anyMatch(topic ->
                        topic.isRead().computeIfAbsent(task.partition(), partition -> isRead(topic, partition)));
    }

    /**
     * A topic and the subtopologies that read it in other topologies only.
     *
     * @param readers the highest running task of each such subtopology, the highest first
     * @param isRead what is known so far, by partition
     */
    private record MovedTopic(String name, List<TaskId> readers, Map<Integer, Boolean> isRead) {}

    private MovedTopic moved(IndexedTopology own, String topic) {
        List<TaskId> readers = group.topologies().byEpoch().values().stream()
                .filter(other -> other.topology().epoch() != own.topology().epoch())
                .flatMap(other -> other.readers(topic).stream())
                .filter(id -> !own.reads(id, topic))
                .distinct()
                .map(id -> new TaskId(id, group.members().holders().highestActive(id)))
                .sorted(Comparator.comparingInt(TaskId::partition).reversed())
                .toList();
        return new MovedTopic(topic, readers, new HashMap<>());
    }

    private boolean isRead(MovedTopic topic, int partition) {
        return topic.readers().stream()
                .takeWhile(highest -> highest.partition() >= partition)
                .map(TaskId::subtopologyId)
                .anyMatch(id -> isRun(
                        new TaskId(id, partition),
                        member -> group.indexedTopologyOf(member).reads(id, topic.name())));
    }
}
