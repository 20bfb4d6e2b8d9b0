package io.muster.admin.check;

import io.muster.admin.check.ProcessorGraph.Node;
import io.muster.core.state.HistoryMessages;
import io.muster.core.topology.GeneratedNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the unnamed stores and repartition topics that may pass to another operator. A generated name is only a number, so an operator is
 * recognized by what has a chosen name before and after it: topics, stores and processors.
 */
final class OperatorPositions {
    private static final Pattern GENERATED = Pattern.compile("-[0-9]{10}(?![0-9])");

    /** Each name costs a walk of the graph, and one thread serves all checks of a node. */
    private static final long MAX_STEPS = 20_000_000;

    /** The keys are a kind and a name, such as {@code topic orders}. */
    private final Edges downstream = new Edges();

    private final Edges upstream = new Edges();

    /** Where the walks begin for each unnamed store and topic. */
    private final Map<String, List<String>> unnamed = new TreeMap<>();

    private final Set<String> named = new HashSet<>();
    private long edges;

    private OperatorPositions(ProcessorGraph graph) {
        for (Node node : graph.nodes()) {
            String self = "processor " + node.name();
            node.reads().forEach(topic -> link("topic " + topic, self));
            node.writes().forEach(topic -> link(self, "topic " + topic));
            node.successors().forEach(next -> link(self, "processor " + next));
            node.stores().forEach(store -> link(self, "store " + store));
            node.stores().stream()
                    .filter(GeneratedNames::isPositional)
                    .forEach(store -> addUnnamed("store " + store, self));
            node.writes().stream()
                    .filter(GeneratedNames::isPositional)
                    .forEach(topic -> addUnnamed("topic " + topic, self));
        }
    }

    /**
     * The losses, as clauses without a period.
     *
     * @param hasData tests the name of a store or topic
     */
    static List<String> losses(ProcessorGraph from, ProcessorGraph to, Predicate<String> hasData) {
        OperatorPositions before = new OperatorPositions(from);
        OperatorPositions after = new OperatorPositions(to);
        List<String> kept = before.unnamed.keySet().stream()
                .filter(after.unnamed::containsKey)
                .filter(key -> hasData.test(key.split(" ", 2)[1]))
                .toList();
        if (kept.size() * (before.edges + after.edges) > MAX_STEPS) {
            return List.of("the topology is too large to show that its unnamed stores keep their operators");
        }
        return kept.stream()
                .flatMap(name -> after
                        .move("led to", before.reach(name, before.downstream), after.reach(name, after.downstream))
                        .or(() -> after.move(
                                "followed", before.reach(name, before.upstream), after.reach(name, after.upstream)))
                        .map(evidence -> "the data in " + name + " may pass to another operator: " + evidence)
                        .stream())
                .toList();
    }

    /** A neighbour that has left the topology proves nothing, as long as another one stays. */
    private Optional<String> move(String relation, SortedSet<String> was, SortedSet<String> is) {
        List<String> lost = was.stream().filter(name -> !is.contains(name)).toList();
        boolean hasMoved =
                !lost.isEmpty() && (lost.size() == was.size() || lost.stream().anyMatch(named::contains));
        return hasMoved
                ? Optional.of("it " + relation + " " + HistoryMessages.abbreviated(lost) + ", and no longer does")
                : Optional.empty();
    }

    /** All that has a chosen name in one direction. */
    private SortedSet<String> reach(String name, Edges direction) {
        Set<String> seen = direction.reachableFrom(unnamed.getOrDefault(name, List.of()));
        seen.retainAll(named);
        return new TreeSet<>(seen);
    }

    private void link(String from, String to) {
        downstream.add(from, to);
        upstream.add(to, from);
        Stream.of(from, to).filter(GENERATED.asPredicate().negate()).forEach(named::add);
        edges++;
    }

    private void addUnnamed(String key, String processor) {
        unnamed.computeIfAbsent(key, absent -> new ArrayList<>()).add(processor);
    }
}
