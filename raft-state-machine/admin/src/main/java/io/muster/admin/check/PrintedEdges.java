package io.muster.admin.check;

import static io.muster.admin.check.DescriptionParser.incomplete;

import io.muster.core.limit.ClientText;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the arrows of a subtopology. Streams does not quote names, and a log may append anything to a line, so a list is read by the names
 * of the nodes that exist. Every edge is printed at both of its ends, which settles what is ambiguous and shows what is damaged.
 */
final class PrintedEdges {
    private static final String NONE = "none";
    private static final Pattern COMMA = Pattern.compile(" *+,\\s*+");
    private static final Pattern MORE_OF_A_NAME = Pattern.compile("[\\p{L}\\p{N}._-]");

    private final List<PrintedNode> nodes;
    private final NavigableSet<String> names = new TreeSet<>();

    private PrintedEdges(List<PrintedNode> nodes) {
        this.nodes = nodes;
        nodes.forEach(node -> names.add(node.name()));
    }

    /**
     * The successors of each node.
     *
     * @param hasPredecessors false for a sketch that has no arrows to the left
     */
    static Map<String, Set<String>> successors(List<PrintedNode> nodes, boolean hasPredecessors) {
        PrintedEdges edges = new PrintedEdges(nodes);
        Map<String, Set<String>> guess = edges.lists(PrintedNode::isSource, PrintedNode::predecessors, Map.of());
        Map<String, Set<String>> successors = edges.lists(PrintedNode::isSink, PrintedNode::successors, guess);
        Map<String, Set<String>> predecessors =
                edges.lists(PrintedNode::isSource, PrintedNode::predecessors, successors);
        Map<String, Set<String>> expected = new HashMap<>();
        successors.forEach((name, next) -> next.forEach(each ->
                expected.computeIfAbsent(each, absent -> new TreeSet<>()).add(name)));
        for (PrintedNode node : nodes) {
            if (!successors.containsKey(node.name())) {
                throw incomplete("a successor of node " + node.name());
            }
        }
        for (PrintedNode node : nodes) {
            Set<String> before = expected.get(node.name());
            if (!node.isSource() && (before == null || (hasPredecessors && !predecessors.containsKey(node.name())))) {
                throw incomplete("a predecessor of node " + node.name());
            }
            if (hasPredecessors && before != null && !before.equals(predecessors.get(node.name()))) {
                throw new IllegalArgumentException("The topology is damaged: node "
                        + ClientText.truncate(node.name(), 200) + " and its predecessors name different edges.");
            }
        }
        return successors;
    }

    /** Leaves out the lists that cannot be read. A name that could be something else should agree with the other end. */
    private Map<String, Set<String>> lists(
            Predicate<PrintedNode> hasNoArrow,
            Function<PrintedNode, Optional<String>> arrow,
            Map<String, Set<String>> otherEnds) {
        Map<String, Set<String>> lists = new HashMap<>();
        for (PrintedNode node : nodes) {
            Predicate<String> fits = name -> !(name.contains(",") || name.equals(NONE))
                    || (!name.equals(node.name())
                            && otherEnds.getOrDefault(name, Set.of(node.name())).contains(node.name()));
            if (hasNoArrow.test(node)) {
                lists.put(node.name(), Set.of());
            } else {
                arrow.apply(node).flatMap(text -> list(text, fits)).ifPresent(list -> lists.put(node.name(), list));
            }
        }
        return lists;
    }

    private Optional<Set<String>> list(String text, Predicate<String> fits) {
        Set<String> list = new HashSet<>();
        Predicate<String> isNew = name -> !list.contains(name);
        Matcher comma = COMMA.matcher(text);
        for (int start = 0; ; start = comma.end()) {
            Optional<String> name = longestName(text, start, fits.and(isNew));
            if (name.isEmpty()) {
                // The other end may be the one that was misread.
                name = longestName(text, start, isNew.and(each -> !each.equals(NONE)));
            }
            if (name.isEmpty()) {
                return start == 0 && hasWord(text, 0, NONE) ? Optional.of(Set.of()) : Optional.empty();
            }
            list.add(name.get());
            if (!comma.region(start + name.get().length(), text.length()).lookingAt()) {
                return Optional.of(list);
            }
        }
    }

    /** A prefix sorts before its text, so the search goes down from there, and skips the names that share too little. */
    private Optional<String> longestName(String text, int start, Predicate<String> fits) {
        String key = text.substring(start, Math.min(text.length(), start + DescriptionParser.MAX_NAME_LENGTH));
        String name = names.floor(key);
        while (name != null && !(hasWord(text, start, name) && fits.test(name))) {
            name = key.startsWith(name)
                    ? names.lower(name)
                    : names.floor(key.substring(0, Arrays.mismatch(key.toCharArray(), name.toCharArray())));
        }
        return Optional.ofNullable(name);
    }

    private static boolean hasWord(String text, int start, String word) {
        return text.startsWith(word, start)
                && !MORE_OF_A_NAME
                        .matcher(text)
                        .region(start + word.length(), text.length())
                        .lookingAt();
    }
}
