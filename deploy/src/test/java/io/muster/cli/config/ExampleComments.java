package io.muster.cli.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the example file as documentation: each comment with the keys below it. A key may be commented out. */
final class ExampleComments {
    private static final Pattern LINE = Pattern.compile("( *)(?:# ?( *)(?:# )?)?(.*)");
    private static final Pattern KEY = Pattern.compile("(\\w+):( .*|)");
    private static final Pattern KEY_IN_BRACES = Pattern.compile("[{,] ?(\\w+): ");

    private final Set<String> keys;
    private final TreeMap<Integer, String> pathsByIndent = new TreeMap<>();
    private final List<Paragraph> paragraphs = new ArrayList<>();
    private final StringBuilder comment = new StringBuilder();

    /** @param paths one section, or keys that share the comment */
    record Paragraph(String comment, List<String> paths) {}

    private ExampleComments(Set<String> keys) {
        this.keys = keys;
    }

    /** @param keys the paths that the parser reads, which tell a commented key from prose */
    static List<Paragraph> of(String example, Set<String> keys) {
        ExampleComments reader = new ExampleComments(keys);
        example.lines().forEach(reader::read);
        return reader.paragraphs;
    }

    private void read(String line) {
        Matcher parts = LINE.matcher(line);
        if (line.isBlank() || !parts.matches()) {
            comment.setLength(0);
            return;
        }
        int indent = parts.group(1).length()
                + (parts.group(2) == null ? 0 : parts.group(2).length());
        String text = parts.group(3);
        var outer = pathsByIndent.lowerEntry(indent);
        Matcher key = KEY.matcher(text);
        String path = key.matches() ? (outer == null ? "" : outer.getValue() + ".") + key.group(1) : "?";
        if (keys.contains(path) || keys.stream().anyMatch(each -> each.startsWith(path + "."))) {
            pathsByIndent.tailMap(indent).clear();
            pathsByIndent.put(indent, path);
            add(path);
        } else if (text.startsWith("- {") && outer != null) {
            KEY_IN_BRACES.matcher(text).results().forEach(each -> add(outer.getValue() + "[0]." + each.group(1)));
        } else if (parts.group(2) != null) {
            comment.append(text).append(' ');
        }
    }

    private void add(String path) {
        Paragraph last = paragraphs.isEmpty() ? null : paragraphs.get(paragraphs.size() - 1);
        boolean shares = comment.isEmpty()
                && last != null
                && keys.contains(path)
                && path.contains(".")
                && keys.containsAll(last.paths());
        if (!shares) {
            paragraphs.add(new Paragraph(comment.toString().strip(), new ArrayList<>(List.of(path))));
        } else if (!last.paths().contains(path)) {
            last.paths().add(path);
        }
        comment.setLength(0);
    }
}
