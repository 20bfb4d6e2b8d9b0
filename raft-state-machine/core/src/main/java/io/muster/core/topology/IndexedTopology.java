package io.muster.core.topology;

import io.muster.core.collection.Partitions;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.Subtopology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A topology with what follows from it alone, so that small requests need not walk through all of it.
 *
 * @param readersByTopic the ids of the subtopologies that read each topic, ascending
 * @param writersByChangelog the ids of the subtopologies that write each changelog, ascending
 * @param stateful the ids of the subtopologies that have a changelog
 * @param structuralError see {@link TopologyValidation#structuralError}
 */
public record IndexedTopology(
        ResolvedTopology resolved,
        Map<String, List<String>> readersByTopic,
        Map<String, List<String>> writersByChangelog,
        Set<String> stateful,
        Optional<String> structuralError) {
    static IndexedTopology of(Topology sent, Map<String, SortedSet<String>> matches) {
        ResolvedTopology resolved = ResolvedTopology.of(sent, matches);
        Topology topology = resolved.topology();
        Map<String, List<String>> readers = new HashMap<>();
        Map<String, List<String>> writers = new HashMap<>();
        for (Subtopology subtopology : topology.subtopologies()) {
            for (String topic : new HashSet<>(subtopology.allSources())) {
                readers.computeIfAbsent(topic, name -> new ArrayList<>(1)).add(subtopology.id());
            }
            for (String topic : subtopology.changelogs()) {
                writers.computeIfAbsent(topic, name -> new ArrayList<>(1)).add(subtopology.id());
            }
        }
        Set<String> stateful = topology.subtopologies().stream()
                .filter(subtopology -> !subtopology.stateChangelogTopics().isEmpty())
                .map(Subtopology::id)
                .collect(Collectors.toCollection(TreeSet::new));
        return new IndexedTopology(
                resolved,
                Collections.unmodifiableMap(readers),
                Collections.unmodifiableMap(writers),
                Collections.unmodifiableSet(stateful),
                TopologyValidation.structuralError(sent));
    }

    /** With the matches of its patterns among the source topics. Use it to find what tasks read. */
    public Topology topology() {
        return resolved.topology();
    }

    /** As its members sent it. Use it to compare and store topologies. */
    public Topology sent() {
        return resolved.sent();
    }

    public List<String> readers(String topic) {
        return readersByTopic.getOrDefault(topic, List.of());
    }

    public boolean reads(String subtopologyId, String topic) {
        return Collections.binarySearch(readers(topic), subtopologyId) >= 0;
    }

    /** The subtopologies that have this topic as a changelog. */
    public List<String> writers(String changelog) {
        return writersByChangelog.getOrDefault(changelog, List.of());
    }

    public boolean writes(String subtopologyId, String changelog) {
        return Collections.binarySearch(writers(changelog), subtopologyId) >= 0;
    }

    /** Tests whether one of the tasks reads a partition. Visits each topic's readers once. */
    public Predicate<TopicPartition> isReadBy(Partitions<String> tasks) {
        Map<String, Set<Integer>> byTopic = new HashMap<>();
        Function<String, Set<Integer>> held = topic -> {
            List<SortedSet<Integer>> some = readers(topic).stream()
                    .flatMap(id -> Stream.ofNullable(tasks.byKey().get(id)))
                    .toList();
            return some.size() == 1
                    ? some.get(0)
                    : some.stream().flatMap(Set::stream).collect(Collectors.toSet());
        };
        return partition -> byTopic.computeIfAbsent(partition.topic(), held).contains(partition.partition());
    }
}
