package io.muster.admin.check;

import io.muster.admin.check.ProcessorGraph.Node;
import io.muster.core.topology.CanonicalTopology;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.CopartitionGroup;
import io.muster.core.value.topology.Topology.InternalTopic;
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
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Predicts the topology that a described version will send with its join. A description does not say which stores have changelogs, which
 * topics are internal, or how they are partitioned. Where the current version knows, that is taken to stay as it is.
 */
final class ExpectedTopology {
    /** How the DSL ends the names of repartition topics, including those of foreign-key joins. */
    private static final Pattern REPARTITION =
            Pattern.compile("(-repartition|(?i:-subscription-(registration|response))(-[0-9]{10})?-topic)$");

    private final String prefix;
    private final Map<String, InternalTopic> currentInternal;
    private final Set<String> currentExternal = new HashSet<>();
    private final Map<List<String>, List<CopartitionGroup>> currentGroupsByTopics = new HashMap<>();
    private final Set<String> unloggedStores = new TreeSet<>();

    /**
     * @param prefix what Streams puts before the names of internal topics
     * @param running the description of the current version
     */
    ExpectedTopology(String prefix, Topology current, Optional<ProcessorGraph> running) {
        this.prefix = prefix;
        this.currentInternal = current.internalTopics();
        for (Subtopology each : CanonicalTopology.of(current).subtopologies()) {
            currentExternal.addAll(each.sourceTopics());
            currentGroupsByTopics.put(each.sourcesAndChangelogs(), each.copartitionGroups());
        }
        if (running.isPresent()) {
            Map<String, String> tables = running.get().tableTopics();
            unloggedStores.addAll(running.get().all(Node::stores));
            unloggedStores.removeIf(store -> currentInternal.containsKey(changelogOf(store, tables)));
        }
    }

    /** Whether the name is one that the DSL gives to a repartition topic. */
    static boolean isRepartition(String topic) {
        return REPARTITION.matcher(topic).find();
    }

    /** The graph with its topics named as at the brokers. The text omits the prefix of repartition topics. */
    ProcessorGraph withPrefixes(ProcessorGraph graph) {
        Set<String> repartitions = repartitionTopics(graph);
        return graph.withTopicNames(
                topic -> repartitions.contains(topic) && !currentInternal.containsKey(topic) ? prefix + topic : topic);
    }

    /** @param graph with prefixes */
    Topology of(ProcessorGraph graph) {
        Set<String> repartitions = repartitionTopics(graph);
        List<Subtopology> subtopologies = new ArrayList<>();
        graph.bySubtopology().forEach((id, part) -> subtopologies.add(subtopology(id, part, repartitions)));
        return CanonicalTopology.of(new Topology(0, subtopologies));
    }

    /** The current version's stores without a changelog that the graph no longer has. */
    List<String> removedUnloggedStores(ProcessorGraph graph) {
        Set<String> kept = graph.all(Node::stores);
        return unloggedStores.stream().filter(store -> !kept.contains(store)).toList();
    }

    /** The topics that the current version reads, and that fill a new table's store in the graph. */
    List<String> sourcesOfNewTables(ProcessorGraph graph) {
        Map<String, String> tables = graph.tableTopics();
        return tables.entrySet().stream()
                .filter(table -> !unloggedStores.contains(table.getKey())
                        && !currentInternal.containsKey(changelogOf(table.getKey(), tables)))
                .map(Map.Entry::getValue)
                .filter(currentExternal::contains)
                .toList();
    }

    private Set<String> repartitionTopics(ProcessorGraph graph) {
        Set<String> topics = graph.all(Node::reads);
        topics.retainAll(graph.all(Node::writes));
        topics.removeIf(topic -> currentExternal.contains(topic) || !isRepartition(topic));
        return topics;
    }

    private Subtopology subtopology(String id, ProcessorGraph part, Set<String> repartitions) {
        SortedSet<String> sources = part.all(Node::reads);
        List<String> external =
                sources.stream().filter(topic -> !repartitions.contains(topic)).toList();
        List<String> internal = sources.stream().filter(repartitions::contains).toList();
        Map<String, String> tables = part.tableTopics();
        List<String> changelogs = part.all(Node::stores).stream()
                .filter(store -> !unloggedStores.contains(store))
                .map(store -> changelogOf(store, tables))
                .distinct()
                .sorted()
                .toList();
        List<String> topics =
                Stream.of(external, internal, changelogs).flatMap(List::stream).toList();
        List<CopartitionGroup> joins = part.joinedTopics().stream()
                .map(joined -> new CopartitionGroup(indices(joined, external), List.of(), indices(joined, internal)))
                .toList();
        return new Subtopology(
                id,
                external,
                List.of(),
                changelogs.stream().map(this::internalTopic).toList(),
                part.all(Node::writes).stream().filter(repartitions::contains).toList(),
                internal.stream().map(this::internalTopic).toList(),
                currentGroupsByTopics.getOrDefault(topics, joins));
    }

    /** With {@code topology.optimization}, a table's source topic is its changelog. */
    private String changelogOf(String store, Map<String, String> tableTopics) {
        String source = tableTopics.get(store);
        return source != null && currentExternal.contains(source) && currentInternal.containsKey(source)
                ? source
                : prefix + store + "-changelog";
    }

    private InternalTopic internalTopic(String name) {
        return currentInternal.getOrDefault(name, new InternalTopic(name, 0, 0, new TreeMap<>()));
    }

    private static List<Integer> indices(Set<String> joined, List<String> sorted) {
        return joined.stream()
                .map(topic -> Collections.binarySearch(sorted, topic))
                .filter(index -> index >= 0)
                .toList();
    }
}
