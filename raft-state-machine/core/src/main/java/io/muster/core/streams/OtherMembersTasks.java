package io.muster.core.streams;

import io.muster.core.collection.PersistentMap;
import io.muster.core.message.StreamsGroupRecord.MemberSet;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.topology.IndexedTopology;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.Subtopology;
import io.muster.core.value.topology.Topology.TaskId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The tasks held by all members except one. During a topology update, different tasks of two topologies may read the same partition;
 * that partition also counts as held. Between the versions that Muster numbers, ids mean nothing: two tasks conflict if they share a
 * partition of a source or changelog topic.
 *
 * @param memberId the member that is left out
 */
record OtherMembersTasks(StreamsGroup group, String memberId) {
    /** Tests whether an active task is blocked: another member runs it or uses its partitions, or this process has a copy. */
    BiPredicate<String, Integer> blocksActive(String processId, Topology topology) {
        Predicate<TaskId> isUsedByOther = group.topologies().areMany() ? usedByOthers(topology) : task -> false;
        Predicate<MemberSet> alike = numbersTasksLike(topology);
        Predicate<MemberSet> local = alike.and(member -> member.processId().equals(processId));
        return (subtopology, partition) -> {
            TaskId task = new TaskId(subtopology, partition);
            return isRun(task, alike) || isKept(task, local) || isUsedByOther.test(task);
        };
    }

    /** Tests whether a standby or warm-up is blocked because this process already has the task. */
    BiPredicate<String, Integer> blocksStandby(String processId, Topology topology) {
        Predicate<MemberSet> local =
                numbersTasksLike(topology).and(member -> member.processId().equals(processId));
        return (subtopology, partition) -> {
            TaskId task = new TaskId(subtopology, partition);
            return isRun(task, local) || isKept(task, local);
        };
    }

    /** A process runs one version at a time, so its members of another version are from before a restart and hold no state. */
    private Predicate<MemberSet> numbersTasksLike(Topology topology) {
        return group.isVersioned() ? member -> member.topologyEpoch() == topology.epoch() : member -> true;
    }

    private boolean isRun(TaskId task, Predicate<MemberSet> by) {
        return isHeld(group.members().holders().active(), task, by);
    }

    private boolean isKept(TaskId task, Predicate<MemberSet> by) {
        return isHeld(group.members().holders().standby(), task, by);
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

    /** Tests whether a task of another topology is using any of a task's partitions. Looks at each partition once. */
    private Predicate<TaskId> usedByOthers(Topology topology) {
        IndexedTopology own = group.topologies().indexOf(topology);
        Map<String, SharedTopic> byTopic = new HashMap<>();
        Map<String, List<SharedTopic>> bySubtopology = new HashMap<>();
        Function<Subtopology, List<String>> topicsOf =
                group.isVersioned() ? Subtopology::sourcesAndChangelogs : Subtopology::allSources;
        Function<String, List<SharedTopic>> sharedTopics =
                id -> topology.find(id).map(topicsOf).orElse(List.of()).stream()
                        .map(topic -> byTopic.computeIfAbsent(topic, name -> shared(own, name)))
                        .filter(topic -> !topic.users().isEmpty())
                        .toList();
        return task -> bySubtopology.computeIfAbsent(task.subtopologyId(), sharedTopics).stream()
                .anyMatch(topic ->
                        topic.isUsed().computeIfAbsent(task.partition(), partition -> isUsed(own, topic, partition)));
    }

    /**
     * A topic and the subtopologies that use it in other topologies.
     *
     * @param users the highest running task of each such subtopology, the highest first
     * @param isUsed what is known so far, by partition
     */
    private record SharedTopic(String name, List<TaskId> users, Map<Integer, Boolean> isUsed) {}

    private SharedTopic shared(IndexedTopology own, String topic) {
        List<TaskId> users = group.topologies().byEpoch().values().stream()
                .filter(other -> other.topology().epoch() != own.topology().epoch())
                .flatMap(other -> group.isVersioned()
                        ? Stream.concat(other.readers(topic).stream(), other.writers(topic).stream())
                        : other.readers(topic).stream().filter(id -> !own.reads(id, topic)))
                .distinct()
                .map(id -> new TaskId(id, group.members().holders().highestActive(id)))
                .sorted(Comparator.comparingInt(TaskId::partition).reversed())
                .toList();
        return new SharedTopic(topic, users, new HashMap<>());
    }

    private boolean isUsed(IndexedTopology own, SharedTopic topic, int partition) {
        return topic.users().stream()
                .takeWhile(highest -> highest.partition() >= partition)
                .map(TaskId::subtopologyId)
                .anyMatch(id -> isRun(new TaskId(id, partition), member -> usesBeside(own, member, id, topic.name())));
    }

    private boolean usesBeside(IndexedTopology own, MemberSet member, String subtopologyId, String topic) {
        IndexedTopology its = group.indexedTopologyOf(member);
        if (!group.isVersioned()) {
            return its.reads(subtopologyId, topic);
        }
        return member.topologyEpoch() != own.topology().epoch()
                && (its.reads(subtopologyId, topic) || its.writes(subtopologyId, topic));
    }
}
