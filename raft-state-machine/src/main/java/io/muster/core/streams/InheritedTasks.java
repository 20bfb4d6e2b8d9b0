package io.muster.core.streams;

import io.muster.core.collection.Partitions;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.KnownTopics;
import io.muster.core.topology.IndexedTopology;
import io.muster.core.topology.TopologyConfiguration;
import io.muster.core.value.TaskAssignment;
import io.muster.core.value.Topology;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The tasks that a member keeps when it rejoins, or that a static member's successor takes over. */
final class InheritedTasks {
    private InheritedTasks() {}

    /**
     * All of these tasks, unless the topology has changed. A new topology epoch keeps the ids that still exist (KIP-1071). Another
     * version gets its own tasks for the same partitions.
     */
    static TaskAssignment kept(GroupDraft draft, StreamsHeartbeat join, StreamsMember before, TaskAssignment tasks) {
        Topology sent = Objects.requireNonNull(join.topology());
        if (sent.epoch() == before.profile().topologyEpoch()) {
            return tasks;
        }
        StreamsGroup group = StreamsGroup.of(draft);
        IndexedTopology to = group.topologies().indexOf(sent);
        Map<String, Integer> counts = TopologyConfiguration.configure(to.topology(), KnownTopics.of(draft))
                .taskCounts();
        TaskAssignment renamed = group.isVersioned() ? translated(tasks, group.topologyOf(before), to) : tasks;
        return renamed.filter((id, partition) -> partition < counts.getOrDefault(id, 0));
    }

    private static TaskAssignment translated(TaskAssignment tasks, Topology from, IndexedTopology to) {
        Partitions<String> active = translated(tasks.active(), from, to);
        Partitions<String> standby =
                withState(translated(tasks.standby(), from, to), to).minus(active);
        Partitions<String> warmup = withState(translated(tasks.warmup(), from, to), to)
                .minus(active)
                .minus(standby);
        return new TaskAssignment(active, standby, warmup);
    }

    private static Partitions<String> withState(Partitions<String> tasks, IndexedTopology topology) {
        return tasks.filter((id, partition) -> topology.stateful().contains(id));
    }

    /** Goes through the topics, so that subtopologies which share one are not compared pair by pair. */
    private static Partitions<String> translated(Partitions<String> tasks, Topology from, IndexedTopology to) {
        Map<String, Set<Integer>> byTopic = new HashMap<>();
        tasks.byKey()
                .forEach((id, numbers) -> from.find(id)
                        .ifPresent(subtopology -> subtopology
                                .allSources()
                                .forEach(topic -> byTopic.computeIfAbsent(topic, name -> new HashSet<>())
                                        .addAll(numbers))));
        Map<String, Set<Integer>> translated = new HashMap<>();
        byTopic.forEach((topic, numbers) -> to.readers(topic)
                .forEach(id -> translated
                        .computeIfAbsent(id, unused -> new HashSet<>())
                        .addAll(numbers)));
        return Partitions.copyOf(translated);
    }
}
