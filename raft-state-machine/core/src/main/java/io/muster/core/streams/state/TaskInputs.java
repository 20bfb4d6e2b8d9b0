package io.muster.core.streams.state;

import io.muster.core.collection.Partitions;
import io.muster.core.state.Group;
import io.muster.core.topology.IndexedTopology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Translates between a Streams group's tasks and the partitions that they read, by its current topology. A consumer group has no tasks. */
public final class TaskInputs {
    private final Group group;
    private final Optional<IndexedTopology> topology;

    public TaskInputs(Group group) {
        StreamsGroup streams = StreamsGroup.of(group);
        this.group = group;
        this.topology = streams.topology().map(streams.topologies()::indexOf);
    }

    /** The topics that the application reads and does not write itself. */
    public SortedSet<String> sourceTopics() {
        SortedSet<String> topics = new TreeSet<>();
        topology.ifPresent(
                indexed -> indexed.topology().subtopologies().forEach(each -> topics.addAll(each.sourceTopics())));
        return topics;
    }

    /** The source and repartition partitions of a task; none if there is no such task. */
    public Partitions<String> of(String subtopologyId, int number) {
        Map<String, List<Integer>> partitions = new HashMap<>();
        topology.flatMap(indexed -> indexed.topology().find(subtopologyId)).stream()
                .flatMap(subtopology -> subtopology.allSources().stream())
                .filter(topic -> group.mayHavePartition(topic, number))
                .forEach(topic -> partitions.put(topic, List.of(number)));
        return Partitions.copyOf(partitions);
    }

    /** The ids of the subtopologies that read a topic. */
    public List<String> readers(String topic) {
        return topology.map(indexed -> indexed.readers(topic)).orElse(List.of());
    }

    public boolean isStateful(String subtopologyId) {
        return topology.filter(indexed -> indexed.stateful().contains(subtopologyId))
                .isPresent();
    }
}
