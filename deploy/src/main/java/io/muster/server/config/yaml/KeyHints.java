package io.muster.server.config.yaml;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Says what the author of an unknown key probably meant. */
final class KeyHints {
    private static final int SIMILAR_PREFIX = 4;
    private static final String PROPERTIES = "upstream.properties";

    /** From a property of Kafka's brokers or clients to the key that does its job. */
    private static final Map<String, String> KAFKA_NAMES = Map.of(
            "bootstrap.servers", "upstream.bootstrapServers",
            "advertised.listeners", "gateway.advertisedHost",
            "listeners", "gateway.basePort",
            "log.dirs", "node.dataDirectory",
            "broker.id", "node.id",
            "process.roles", "node.roles",
            "controller.quorum.voters", "nodes");

    private final List<String> known;

    /** @param known the paths of all keys and sections */
    KeyHints(Set<String> known) {
        this.known = known.stream().sorted().toList();
    }

    /**
     * @param section the path of the mapping that has the key; empty at the top of the file
     * @param name the key, without anything that may be a value
     */
    Optional<String> of(String section, String name) {
        String path = section.isEmpty() ? name : section + "." + name;
        List<String> siblings = known.stream()
                .filter(each -> sectionOf(each).equals(section))
                .map(KeyHints::nameOf)
                .toList();
        return siblings.stream()
                .filter(key -> letters(key).equals(letters(name)))
                .findFirst()
                .map(KeyHints::didYouMean)
                .or(() -> dotted(path, name))
                .or(() -> Optional.ofNullable(KAFKA_NAMES.get(name)).map(key -> "Muster's key is " + nested(key)))
                .or(() -> clientProperty(path))
                .or(() -> similar(siblings, name)
                        .filter(key -> !name.contains(".") || !isSection(section, key))
                        .map(KeyHints::didYouMean))
                .or(() -> elsewhere(name))
                .or(() -> name.contains(".") ? Optional.of("a dot does not nest keys in YAML") : Optional.empty());
    }

    private Optional<String> dotted(String path, String name) {
        return known.stream()
                .filter(key -> name.contains(".") && letters(key).equals(letters(path)))
                .findFirst()
                .map(key -> "a dot does not nest keys in YAML, so write " + nested(key));
    }

    private static Optional<String> clientProperty(String path) {
        String property = path.replaceFirst("^upstream\\.(properties\\.)?", "");
        boolean meant = property.matches("(security|sasl|ssl)(\\..*)?")
                || (path.startsWith("upstream.") && property.contains("."));
        return meant
                ? Optional.of(
                        "Kafka's client properties belong under " + PROPERTIES + ", as in upstream: {properties: {"
                                + (property.matches("\\w+(\\.\\w+)+") ? property : "security.protocol") + ": ...}}")
                : Optional.empty();
    }

    /** The key with the longest common beginning. */
    private static Optional<String> similar(List<String> keys, String name) {
        return keys.stream()
                .filter(key -> commonPrefix(key, name) >= SIMILAR_PREFIX)
                .max(Comparator.comparingInt(key -> commonPrefix(key, name)));
    }

    /** A key of that name in other sections; often its indentation is wrong. */
    private Optional<String> elsewhere(String name) {
        String places = known.stream()
                .filter(key -> nameOf(key).equals(name))
                .map(key -> key.contains(".")
                        ? "under " + sectionOf(key).replaceAll("\\[\\d+]", "")
                        : "at the top of the file")
                .distinct()
                .collect(Collectors.joining(" or "));
        return places.isEmpty() ? Optional.empty() : Optional.of("it belongs " + places);
    }

    private boolean isSection(String outer, String key) {
        String path = outer.isEmpty() ? key : outer + "." + key;
        return known.stream().anyMatch(each -> each.startsWith(path + ".") || each.startsWith(path + "["));
    }

    /** For example {@code monitoring: {port: ...}}. */
    private static String nested(String path) {
        String[] names = path.split("\\.", -1);
        return String.join(": {", names) + ": ..." + "}".repeat(names.length - 1);
    }

    private static String didYouMean(String key) {
        return "did you mean " + key + "?";
    }

    private static int commonPrefix(String key, String name) {
        int mismatch = Arrays.mismatch(letters(key).toCharArray(), letters(name).toCharArray());
        return mismatch < 0 ? letters(name).length() : mismatch;
    }

    /** Without case and punctuation. */
    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    }

    private static String sectionOf(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('.')));
    }

    private static String nameOf(String path) {
        return path.substring(path.lastIndexOf('.') + 1);
    }
}
