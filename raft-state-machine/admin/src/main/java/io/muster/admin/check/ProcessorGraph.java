package io.muster.admin.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The sources, processors and sinks of a Streams topology.
 *
 * @param nodes those that run in tasks
 * @param globalStores the topic of each global store
 */
public record ProcessorGraph(List<Node> nodes, SortedMap<String, String> globalStores) {
    public ProcessorGraph {
        nodes = nodes.stream().sorted(Comparator.comparing(Node::name)).toList();
        globalStores = Collections.unmodifiableSortedMap(new TreeMap<>(globalStores));
    }

    ProcessorGraph(List<Node> nodes) {
        this(nodes, new TreeMap<>());
    }

    /** A source reads, a sink writes, and a processor has stores. A sink that chooses a topic per record names none. */
    public record Node(
            String subtopologyId,
            String name,
            List<String> reads,
            List<String> writes,
            List<String> stores,
            List<String> successors) {
        public Node {
            reads = List.copyOf(new TreeSet<>(reads));
            writes = List.copyOf(writes);
            stores = List.copyOf(new TreeSet<>(stores));
            successors = List.copyOf(new TreeSet<>(successors));
        }
    }

    /** The names of one kind that any node has, in a new set. */
    SortedSet<String> all(Function<Node, List<String>> names) {
        return nodes.stream().map(names).flatMap(List::stream).collect(Collectors.toCollection(TreeSet::new));
    }

    SortedMap<String, ProcessorGraph> bySubtopology() {
        return nodes.stream()
                .collect(Collectors.groupingBy(
                        Node::subtopologyId,
                        TreeMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), ProcessorGraph::new)));
    }

    /** For each store that {@code StreamsBuilder.table} fills, its topic. Only the names of the two nodes mark a table. */
    SortedMap<String, String> tableTopics() {
        Map<String, String> byProcessor = new HashMap<>();
        for (Node source : nodes) {
            for (String next : source.successors()) {
                if (source.reads().size() == 1
                        && (next.startsWith("KTABLE-SOURCE-") || source.name().equals(next + "-source"))) {
                    byProcessor.put(next, source.reads().get(0));
                }
            }
        }
        SortedMap<String, String> byStore = new TreeMap<>();
        for (Node node : nodes) {
            String topic = byProcessor.get(node.name());
            if (topic != null && node.stores().size() == 1) {
                byStore.put(node.stores().get(0), topic);
            }
        }
        return byStore;
    }

    /** The sets of source topics that are joined. The processors of a join share a store, and those of a merge do not. */
    List<Set<String>> joinedTopics() {
        Edges upstream = new Edges();
        Edges connections = new Edges();
        Map<String, String> firstUsers = new HashMap<>();
        List<String> sharing = new ArrayList<>();
        for (Node node : nodes) {
            node.successors().forEach(next -> upstream.add(next, node.name()));
            for (String store : node.stores()) {
                String first = firstUsers.putIfAbsent(store, node.name());
                if (first != null) {
                    sharing.addAll(List.of(first, node.name()));
                    connections.addBothWays(first, node.name());
                }
            }
        }
        Set<String> feeding = upstream.reachableFrom(sharing);
        nodes.forEach(node -> node.successors().stream()
                .filter(feeding::contains)
                .forEach(next -> connections.addBothWays(node.name(), next)));
        return topicsByComponent(connections).stream()
                .filter(topics -> topics.size() > 1)
                .toList();
    }

    private Collection<Set<String>> topicsByComponent(Edges connections) {
        Map<String, String> components = new HashMap<>();
        Map<String, Set<String>> topics = new TreeMap<>();
        for (Node node : nodes) {
            if (!components.containsKey(node.name())) {
                connections.reachableFrom(List.of(node.name())).forEach(name -> components.put(name, node.name()));
            }
            if (connections.leadsFrom(node.name())) {
                topics.computeIfAbsent(components.get(node.name()), absent -> new TreeSet<>())
                        .addAll(node.reads());
            }
        }
        return topics.values();
    }

    ProcessorGraph withTopicNames(UnaryOperator<String> rename) {
        List<Node> renamed = nodes.stream()
                .map(node -> new Node(
                        node.subtopologyId(),
                        node.name(),
                        node.reads().stream().map(rename).toList(),
                        node.writes().stream().map(rename).toList(),
                        node.stores(),
                        node.successors()))
                .toList();
        return new ProcessorGraph(renamed, globalStores);
    }
}
