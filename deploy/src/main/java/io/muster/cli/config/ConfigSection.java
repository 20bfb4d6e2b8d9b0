package io.muster.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A mapping in the configuration file. A mistake does not stop the reading: it is noted as a fault, and a harmless value stands in, so that
 * one pass finds all of them. A check of several keys asks {@link #isValid} first.
 */
final class ConfigSection {
    private static final int QUOTED_CHARACTERS = 60;
    private static final int SIMILAR_PREFIX = 4;

    private final String path;
    private final JsonNode node;
    private final ConfigReading reading;
    private final Set<String> asked = new TreeSet<>();

    /** A step that may refuse a value, such as reading the file that it names. */
    interface Attempt<T> {
        T run() throws ConfigException;
    }

    ConfigSection(String path, JsonNode node, ConfigReading reading) {
        this.path = path;
        this.node = node;
        this.reading = reading;
    }

    /** The mapping under a key; an empty one if the key is not there. */
    ConfigSection section(String key) {
        JsonNode value = find(key);
        return mapping(key, value == null ? JsonNodeFactory.instance.objectNode() : value);
    }

    boolean has(String key) {
        return find(key) != null;
    }

    /** The list of mappings under a key; it must not be empty. */
    List<ConfigSection> sections(String key) {
        List<ConfigSection> sections = new ArrayList<>();
        for (JsonNode each : list(key, "list of mappings")) {
            sections.add(mapping(key + "[" + sections.size() + "]", each));
        }
        return sections;
    }

    List<String> strings(String key) {
        List<String> strings = new ArrayList<>();
        for (JsonNode each : list(key, "list of texts")) {
            if (each.isTextual() && !each.asText().isBlank()) {
                strings.add(each.asText());
            } else {
                refuse(key, "must be a list of texts");
            }
        }
        return strings;
    }

    /** A mapping of keys to scalars, all taken as texts; empty if the key is not there. */
    Map<String, String> texts(String key) {
        declare(key, "mapping", "");
        Map<String, String> texts = new TreeMap<>();
        ConfigSection section = section(key);
        for (Map.Entry<String, JsonNode> field : section.node.properties()) {
            if (field.getValue().isValueNode()) {
                texts.put(field.getKey(), field.getValue().asText());
            } else {
                section.refuse(YamlDocument.withoutValue(field.getKey()), "must be a single value");
            }
        }
        return texts;
    }

    /** A required text; empty after a fault. */
    String string(String key) {
        if (!has(key)) {
            refuse(key, "is missing");
        }
        return optionalString(key).orElse("");
    }

    String string(String key, String byDefault) {
        declare(key, "text", byDefault);
        return optionalString(key).orElse(byDefault);
    }

    Optional<String> optionalString(String key) {
        declare(key, "text", "");
        JsonNode value = find(key);
        if (value != null && (!value.isTextual() || value.asText().isBlank())) {
            boolean quotable = value.isNumber() || value.isBoolean();
            refuse(key, "must be a text, but is " + quoted(value) + (quotable ? "; put it in quotes" : ""));
            return Optional.empty();
        }
        return Optional.ofNullable(value).map(JsonNode::asText);
    }

    /** One of some words, if the key is there. */
    Optional<String> choice(String key, String byDefault, List<String> words) {
        String values = String.join(" or ", words);
        declare(key, values, byDefault);
        Optional<String> word = optionalString(key);
        if (word.isPresent() && !words.contains(word.get())) {
            refuse(key, "must be " + values + ", but is " + quoted(node.get(key)));
        }
        return word.filter(words::contains).or(() -> Optional.of(byDefault).filter(words::contains));
    }

    /** The path of a file or directory, which need not exist. */
    Optional<Path> path(String key) {
        declare(key, "path", "");
        try {
            return optionalString(key).map(Path::of);
        } catch (InvalidPathException e) {
            refuse(key, "is not a path: " + e.getReason());
            return Optional.empty();
        }
    }

    /** Like {@link #path}, but a missing key is a fault. */
    Optional<Path> requiredPath(String key) {
        if (!has(key)) {
            refuse(key, "is missing");
        }
        return path(key);
    }

    /** @param byDefault below the range if there is no fixed default */
    int integer(String key, int byDefault, int lowest, int highest) {
        declare(key, lowest + " to " + highest, byDefault < lowest ? "" : Integer.toString(byDefault));
        JsonNode value = find(key);
        if (value != null && !value.isIntegralNumber()) {
            refuse(key, "must be a whole number" + unitOf(key, " of ") + ", but is " + quoted(value));
        } else if (value != null && (!value.canConvertToInt() || value.asInt() < lowest || value.asInt() > highest)) {
            refuse(
                    key,
                    "must be between " + lowest + " and " + highest + unitOf(key, " ") + ", but is " + quoted(value));
        } else if (value != null) {
            return inForce(key, value.asInt());
        }
        return inForce(key, byDefault);
    }

    boolean flag(String key, boolean byDefault) {
        declare(key, "true or false", Boolean.toString(byDefault));
        JsonNode value = find(key);
        if (value != null && !value.isBoolean()) {
            refuse(key, "must be true or false, but is " + quoted(value));
        }
        return inForce(key, (value != null && value.isBoolean()) ? value.asBoolean() : byDefault);
    }

    /** Milliseconds of a duration such as {@code 500ms}, {@code 3s}, {@code 10m}, {@code 2h} or {@code 7d}. */
    int millis(String key, String byDefault, String lowest, String highest) {
        declare(key, lowest + " to " + highest, byDefault);
        JsonNode value = find(key);
        Duration given = value == null ? required(byDefault) : parse(value.asText());
        Duration duration = required(byDefault);
        if (given == null) {
            refuse(
                    key,
                    "must be a duration with a unit (ms, s, m, h or d), such as " + byDefault + ", but is "
                            + quoted(node.get(key)));
        } else if (value != null && (given.compareTo(required(lowest)) < 0 || given.compareTo(required(highest)) > 0)) {
            refuse(key, "must be between " + lowest + " and " + highest + ", but is " + value.asText());
        } else {
            duration = given;
        }
        reading.value(at(key), written(duration.toMillis()));
        return Math.toIntExact(duration.toMillis());
    }

    /** A duration as it is written in the file, in the largest unit that needs no fraction. */
    static String written(long millis) {
        return Stream.of("d", "h", "m", "s")
                .filter(unit -> millis > 0 && millis % required("1" + unit).toMillis() == 0)
                .map(unit -> millis / required("1" + unit).toMillis() + unit)
                .findFirst()
                .orElse(millis + "ms");
    }

    /** Notes a fault for each key that was never read. */
    void requireNothingElse() {
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            String name = field.getKey();
            if (!asked.contains(name)) {
                String hint = similarTo(name)
                        .map(key -> "; did you mean " + key + "?")
                        .orElse("");
                fault(name, "unknown key " + at(YamlDocument.withoutValue(name)) + hint);
            }
        }
    }

    /** Notes a fault. The complaint continues a sentence that begins with the key's path. */
    void refuse(String key, String complaint) {
        fault(key, at(key) + " " + complaint);
    }

    /** Notes a fault at a key, in a sentence of its own. */
    void fault(String key, String message) {
        reading.fault(at(key), message);
    }

    /** Notes a warning at a key, in a sentence of its own. {@code check-config} and the node's log show it. */
    void warn(String key, String message) {
        reading.warn(at(key), message);
    }

    /** The result of the attempt; empty if it throws, which is then noted as a fault at the key. */
    <T> Optional<T> attempt(String key, Attempt<T> attempt) {
        try {
            return Optional.of(attempt.run());
        } catch (ConfigException e) {
            fault(key, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /** Whether these keys, which were read before, hold what the file says rather than stand-ins. */
    boolean isValid(String... keys) {
        return Stream.of(keys).map(this::at).allMatch(reading::isValid);
    }

    /** The numbers, flags and durations in force in these sections, which were read before; by path. */
    Map<String, String> valuesUnder(String... sections) {
        Map<String, String> values = new TreeMap<>();
        Stream.of(sections).forEach(section -> values.putAll(reading.valuesWithin(at(section))));
        return values;
    }

    String at(String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    private ConfigSection mapping(String key, JsonNode value) {
        if (!value.isObject()) {
            refuse(key, "must be a mapping of keys to values");
        }
        return new ConfigSection(at(key), value.isObject() ? value : JsonNodeFactory.instance.objectNode(), reading);
    }

    private Iterable<JsonNode> list(String key, String values) {
        declare(key, values, "");
        JsonNode value = find(key);
        if (value == null || !value.isArray() || value.isEmpty()) {
            refuse(key, "must be a list with at least one entry, as in [a, b]");
            return List.of();
        }
        return value;
    }

    private @Nullable JsonNode find(String key) {
        asked.add(key);
        reading.asked(at(key));
        JsonNode value = node.get(key);
        return value == null || value.isNull() ? null : value;
    }

    private void declare(String key, String values, String byDefault) {
        reading.read(new ConfigKey(at(key), values, byDefault));
    }

    private <T> T inForce(String key, T value) {
        reading.value(at(key), value);
        return value;
    }

    /** The known key with the longest common beginning, apart from case and punctuation. */
    private Optional<String> similarTo(String name) {
        return asked.stream()
                .filter(key -> commonPrefix(key, name) >= SIMILAR_PREFIX)
                .max(Comparator.comparingInt(key -> commonPrefix(key, name)));
    }

    private static int commonPrefix(String key, String name) {
        String letters = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
        int mismatch = Arrays.mismatch(key.toLowerCase(Locale.ROOT).toCharArray(), letters.toCharArray());
        return mismatch < 0 ? letters.length() : mismatch;
    }

    /** The unit of a number is the last word of its key. */
    private static String unitOf(String key, String prefix) {
        return Stream.of("Bytes", "Megabytes", "Percent")
                .filter(key::endsWith)
                .map(unit -> prefix + unit.toLowerCase(Locale.ROOT))
                .findFirst()
                .orElse("");
    }

    private static String quoted(JsonNode value) {
        if (value.isContainerNode()) {
            return value.isArray() ? "a list" : "a mapping";
        }
        String text = value.asText();
        String shown = text.length() > QUOTED_CHARACTERS ? text.substring(0, QUOTED_CHARACTERS) + "..." : text;
        return value.isNumber() ? shown : "'" + shown + "'";
    }

    private static Duration required(String text) {
        Duration duration = parse(text);
        if (duration == null) {
            throw new IllegalArgumentException("no duration: " + text);
        }
        return duration;
    }

    private static @Nullable Duration parse(String text) {
        return ConfigDurations.parse(text).orElse(null);
    }
}
