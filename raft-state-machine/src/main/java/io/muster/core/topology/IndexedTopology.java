package io.muster.core.topology;

import io.muster.core.value.Topology;
import io.muster.core.value.Topology.Subtopology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A topology with what follows from it alone, so that small requests need not walk through all of it.
 *
 * @param readersByTopic the ids of the subtopologies that read each topic, ascending
 * @param stateful the ids of the subtopologies that have a changelog
 * @param structuralError see {@link TopologyValidation#structuralError}
 */
public record IndexedTopology(
        Topology topology,
        Map<String, List<String>> readersByTopic,
        Set<String> stateful,
        Optional<String> structuralError) {
    static IndexedTopology of(Topology topology) {
        Map<String, List<String>> readers = new HashMap<>();
        for (Subtopology subtopology : topology.subtopologies()) {
            for (String topic : new HashSet<>(subtopology.allSources())) {
                readers.computeIfAbsent(topic, name -> new ArrayList<>(1)).add(subtopology.id());
            }
        }
        Set<String> stateful = topology.subtopologies().stream()
                .filter(subtopology -> !subtopology.stateChangelogTopics().isEmpty())
                .map(Subtopology::id)
                .collect(Collectors.toCollection(TreeSet::new));
        return new IndexedTopology(
                topology,
                Collections.unmodifiableMap(readers),
                Collections.unmodifiableSet(stateful),
                TopologyValidation.structuralError(topology));
    }

    public List<String> readers(String topic) {
        return readersByTopic.getOrDefault(topic, List.of());
    }

    public boolean reads(String subtopologyId, String topic) {
        return Collections.binarySearch(readers(topic), subtopologyId) >= 0;
    }
}
