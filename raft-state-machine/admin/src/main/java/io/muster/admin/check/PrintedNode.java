package io.muster.admin.check;

import static io.muster.admin.check.DescriptionParser.incomplete;

import io.muster.core.limit.ClientText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a description says about a node, from its label to the next node.
 *
 * @param label what the parentheses hold: {@code topics}, {@code stores}, {@code topic} or {@code extractor class}
 * @param text begins after the label, and may have other lines of a log in it
 * @param mayOmitBrackets whether topics can stand without the brackets that tell them from a pattern
 */
record PrintedNode(String name, String label, String text, boolean mayOmitBrackets) {
    private static final Pattern TOPICS = Pattern.compile("\\[([^\\[\\]]*+)\\]\\)");
    private static final Pattern STORES = Pattern.compile("(?s)\\[(.*?)\\]\\)");
    private static final Pattern BARE_TOPICS = Pattern.compile("([^)\\n]++)\\)");
    private static final Pattern COMMA = Pattern.compile(",\\s++");

    boolean isSource() {
        return label.equals("topics");
    }

    boolean isSink() {
        return !isSource() && !label.equals("stores");
    }

    List<String> reads() {
        if (!isSource()) {
            return List.of();
        }
        if (TOPICS.matcher(text).lookingAt()) {
            return names(TOPICS);
        }
        int arrow = text.indexOf("-->");
        if (!mayOmitBrackets && arrow > 0 && text.lastIndexOf(')', arrow) > 0) {
            throw new IllegalArgumentException("Source " + ClientText.truncate(name, 200)
                    + " reads by pattern, which Kafka Streams refuses with group.protocol=streams.");
        }
        return names(BARE_TOPICS);
    }

    /** Kafka's tool prints null for a sink that chooses its topic by record. */
    List<String> writes() {
        return label.equals("topic") && !text.startsWith("null)") ? names(BARE_TOPICS) : List.of();
    }

    List<String> stores() {
        return label.equals("stores") ? names(STORES) : List.of();
    }

    /** The text that begins with the successors' names. */
    Optional<String> successors() {
        return after("-->", 0);
    }

    /** The text that begins with the predecessors' names. The arrow that starts a line wins over one in a successor's name. */
    Optional<String> predecessors() {
        int nextLine = text.indexOf('\n', isSink() ? 0 : text.indexOf("-->"));
        return after("<--", Math.max(0, nextLine)).or(() -> after("<--", 0));
    }

    private Optional<String> after(String arrow, int from) {
        int start = text.indexOf(arrow, from);
        return start < 0
                ? Optional.empty()
                : Optional.of(text.substring(start + arrow.length()).stripLeading());
    }

    private List<String> names(Pattern list) {
        Matcher found = list.matcher(text);
        if (!found.lookingAt() || COMMA.splitAsStream(found.group(1)).anyMatch(each -> each.contains("\n"))) {
            throw incomplete("a part of node " + name);
        }
        return found.group(1).isEmpty() ? List.of() : List.of(COMMA.split(found.group(1)));
    }
}
