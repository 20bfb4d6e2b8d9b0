package io.muster.server.config.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.muster.support.ByteSizes;
import java.math.BigInteger;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A mapping in the configuration file. A mistake does not stop the reading: it is noted as a fault, and a harmless value is used instead, so that
 * one pass finds all of them. A check of several keys asks {@link #isValid} first.
 */
public final class ConfigSection {
    private static final int QUOTED_CHARACTERS = 60;
    private static final Pattern WORD = Pattern.compile("[^,\\h\\v]+");

    private final String path;
    private final JsonNode node;
    private final ConfigReading reading;
    private final Set<String> asked = new TreeSet<>();

    /** A step that may refuse a value, such as reading the file that it names. */
    public interface Attempt<T> {
        T run() throws InvalidConfigException;
    }

    /** The unit of a size is the last word of its key. */
    private record SizeUnit(String suffix, long bytes, String example) {
        static Optional<SizeUnit> of(String key) {
            return Stream.of(new SizeUnit("Bytes", 1, "1MB"), new SizeUnit("Megabytes", ByteSizes.MEGABYTE, "1GB"))
                    .filter(unit -> key.endsWith(unit.suffix))
                    .findFirst();
        }

        String label() {
            return suffix.toLowerCase(Locale.ROOT);
        }
    }

    ConfigSection(String path, JsonNode node, ConfigReading reading) {
        this.path = path;
        this.node = node;
        this.reading = reading;
    }

    /** The mapping under a key; an empty one if the key is not there. */
    public ConfigSection section(String key) {
        JsonNode value = find(key);
        return mapping(key, value == null ? JsonNodeFactory.instance.objectNode() : value);
    }

    public boolean has(String key) {
        return find(key) != null;
    }

    /** The list of mappings under a key; it must not be empty. */
    public List<ConfigSection> sections(String key) {
        declare(key, "list of mappings", "");
        JsonNode list = find(key);
        if (list == null || !list.isArray() || list.isEmpty()) {
            refuse(key, "must be a list with at least one entry; begin each entry with '- '");
            return List.of();
        }
        List<ConfigSection> sections = new ArrayList<>();
        for (JsonNode each : list) {
            sections.add(mapping(key + "[" + sections.size() + "]", each));
        }
        return List.copyOf(sections);
    }

    /** A list of words, which must not be empty. Commas and spaces separate them too, so {@code a,b} is {@code [a, b]}. */
    public List<String> strings(String key) {
        declare(key, "list", "");
        JsonNode value = find(key);
        List<String> strings = new ArrayList<>();
        for (JsonNode each : value == null ? List.<JsonNode>of() : value.isArray() ? value : List.of(value)) {
            if (each.isTextual()) {
                WORD.matcher(each.asText()).results().forEach(word -> strings.add(word.group()));
            } else {
                refuse(
                        key,
                        "must be a list of texts, as in [a, b]"
                                + (each.isObject() ? ", with no space after a colon" : ""));
            }
        }
        if (strings.isEmpty()) {
            refuse(key, value == null ? "is missing" : "must have at least one entry");
        }
        return strings;
    }

    /** A value of any shape, for a key with a reader of its own; empty if the key is not there. */
    public Optional<JsonNode> unparsed(String key, String values) {
        declare(key, values, "");
        return Optional.ofNullable(find(key));
    }

    public ConfigVariables variables() {
        return reading.variables();
    }

    /** A required text; empty after a fault. */
    public String string(String key) {
        if (!has(key)) {
            refuse(key, "is missing");
        }
        return optionalString(key).orElse("");
    }

    public String string(String key, String byDefault) {
        declare(key, "text", byDefault);
        return optionalString(key).orElse(byDefault);
    }

    public Optional<String> optionalString(String key) {
        declare(key, "text", "");
        JsonNode value = find(key);
        if (value != null && (!value.isTextual() || value.asText().isBlank())) {
            refuse(key, "must be a text, but is " + quoted(value));
            return Optional.empty();
        }
        return Optional.ofNullable(value).map(JsonNode::asText);
    }

    /** One of some lower-case words, in any case, if the key is there. */
    public Optional<String> choice(String key, String byDefault, List<String> choices) {
        String values = String.join(" or ", choices);
        declare(key, values, byDefault);
        Optional<String> word = optionalString(key).map(ConfigScalars::plain);
        if (word.isPresent() && !choices.contains(word.get())) {
            refuse(key, "must be " + values + ", but is " + quoted(node.get(key)));
        }
        return word.filter(choices::contains).or(() -> Optional.of(byDefault).filter(choices::contains));
    }

    /** The path of a file or directory, which need not exist. */
    public Optional<Path> path(String key) {
        declare(key, "path", "");
        try {
            return optionalString(key).map(Path::of);
        } catch (InvalidPathException e) {
            refuse(key, "is not a path: " + e.getReason());
            return Optional.empty();
        }
    }

    /** Like {@link #path}, but a missing key is a fault. */
    public Optional<Path> requiredPath(String key) {
        if (!has(key)) {
            refuse(key, "is missing");
        }
        return path(key);
    }

    /**
     * A whole number. If the key ends in {@code Bytes} or {@code Megabytes}, the value may have a unit of its own, as in {@code 1GB}.
     *
     * @param byDefault below the range if there is no fixed default
     */
    public int integer(String key, int byDefault, int lowest, int highest) {
        declare(key, lowest + " to " + highest, byDefault < lowest ? "" : Integer.toString(byDefault));
        JsonNode value = find(key);
        if (value == null) {
            return effective(key, byDefault);
        }
        Optional<SizeUnit> unit = SizeUnit.of(key);
        Optional<BigInteger> given = ConfigScalars.number(value.asText())
                .or(() -> unit.flatMap(each -> ConfigScalars.size(value.asText(), each.bytes)));
        if (given.isEmpty()) {
            String size = unit.map(each -> " of " + each.label() + ", or a size such as " + each.example)
                    .orElse("");
            refuse(key, "must be a whole number" + size + ", but is " + quoted(value));
            return effective(key, byDefault);
        }
        BigInteger number = given.get();
        if (number.compareTo(BigInteger.valueOf(lowest)) < 0 || number.compareTo(BigInteger.valueOf(highest)) > 0) {
            String word = unit.map(each -> " " + each.label()).orElse("");
            refuse(key, "must be between " + lowest + " and " + highest + word + ", but is " + quoted(value));
            return effective(key, byDefault);
        }
        if (ConfigScalars.isMisleadingOctal(value.asText())) {
            warn(key, at(key) + " is " + number + ", because YAML reads a number that begins with 0 as octal");
        }
        return effective(key, number.intValueExact());
    }

    public boolean flag(String key, boolean byDefault) {
        declare(key, "true or false", Boolean.toString(byDefault));
        JsonNode value = find(key);
        Optional<Boolean> given = value == null ? Optional.empty() : ConfigScalars.flag(value.asText());
        if (value != null && given.isEmpty()) {
            refuse(key, "must be true or false, but is " + quoted(value));
        }
        return effective(key, given.orElse(byDefault));
    }

    /** As {@link #duration}, in milliseconds. */
    public int millis(String key, String byDefault, String lowest, String highest) {
        return Math.toIntExact(duration(key, byDefault, lowest, highest).toMillis());
    }

    /** A duration in any form of {@link ConfigDurations}. */
    public Duration duration(String key, String byDefault, String lowest, String highest) {
        declare(key, lowest + " to " + highest, byDefault);
        JsonNode value = find(key);
        Duration duration = required(byDefault);
        if (value != null) {
            String text = value.asText().strip();
            Predicate<Duration> inRange =
                    each -> each.compareTo(required(lowest)) >= 0 && each.compareTo(required(highest)) <= 0;
            Optional<Duration> given = ConfigDurations.parse(text);
            if (given.isEmpty()) {
                refuse(
                        key,
                        "must be a duration with a unit (ms, s, m, h or d), such as "
                                + withUnit(text, inRange).orElse(byDefault) + ", but is " + quoted(value));
            } else if (!inRange.test(given.get())) {
                refuse(key, "must be between " + lowest + " and " + highest + ", but is " + text);
            } else {
                duration = given.get();
            }
        }
        reading.value(at(key), written(duration.toMillis()));
        return duration;
    }

    /** A bare number with the smallest unit that puts it in the range. Kafka counts in milliseconds. */
    private static Optional<String> withUnit(String text, Predicate<Duration> inRange) {
        return Stream.of("ms", "s", "m", "h", "d")
                .filter(unit -> text.matches("[\\d.]+"))
                .map(unit -> text + unit)
                .filter(each -> ConfigDurations.parse(each).filter(inRange).isPresent())
                .findFirst();
    }

    /** A duration as it is written in the file, in the largest unit that needs no fraction. */
    public static String written(long millis) {
        return Stream.of("d", "h", "m", "s")
                .filter(unit -> millis > 0 && millis % required("1" + unit).toMillis() == 0)
                .map(unit -> millis / required("1" + unit).toMillis() + unit)
                .findFirst()
                .orElse(millis + "ms");
    }

    /** Notes a fault for each key that was never read. */
    public void requireNothingElse() {
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            String name = field.getKey();
            if (!asked.contains(name)) {
                reading.unknown(path, name);
            }
        }
    }

    /** Notes a fault. The message continues a sentence that begins with the key's path. */
    public void refuse(String key, String message) {
        fault(key, at(key) + " " + message);
    }

    /** Notes a fault at a key, in a sentence of its own. */
    public void fault(String key, String message) {
        reading.fault(at(key), message);
    }

    /** Notes a warning at a key, in a sentence of its own. {@code check-config} and the node's log show it. */
    public void warn(String key, String message) {
        reading.warn(at(key), message);
    }

    /** Turns the fault at a key into a warning. */
    public void onlyWarn(String key) {
        reading.onlyWarn(at(key));
    }

    /** The result of the attempt; empty if it throws, which is then noted as a fault at the key. */
    public <T> Optional<T> attempt(String key, Attempt<T> attempt) {
        try {
            return Optional.of(attempt.run());
        } catch (InvalidConfigException e) {
            fault(key, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /** Whether these keys, which were read before, hold what the file says rather than substitutes. */
    public boolean isValid(String... keys) {
        return Stream.of(keys).map(this::at).allMatch(reading::isValid);
    }

    /** Adds a text that is no secret to {@link #valuesUnder}. */
    public void share(String key, String value) {
        reading.value(at(key), value);
    }

    /** The numbers, flags and durations in force in these sections, which were read before; by path. */
    public Map<String, String> valuesUnder(String... sections) {
        Map<String, String> values = new TreeMap<>();
        Stream.of(sections).forEach(section -> values.putAll(reading.valuesWithin(at(section))));
        return values;
    }

    public String at(String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    private ConfigSection mapping(String key, JsonNode value) {
        if (!value.isObject()) {
            boolean equalsSign = value.asText().contains("=");
            refuse(
                    key,
                    "must be a mapping of keys to values" + (equalsSign ? "; write key: value, not key=value" : ""));
        }
        return new ConfigSection(at(key), value.isObject() ? value : JsonNodeFactory.instance.objectNode(), reading);
    }

    private @Nullable JsonNode find(String key) {
        asked.add(key);
        reading.asked(at(key));
        JsonNode value = node.get(key);
        return value == null || value.isNull() ? null : value;
    }

    /** Records what a key accepts, for the configuration reference. The first declaration wins. */
    public void declare(String key, String values, String byDefault) {
        reading.read(new DeclaredKey(at(key), values, byDefault));
    }

    private <T> T effective(String key, T value) {
        reading.value(at(key), value);
        return value;
    }

    private static String quoted(JsonNode value) {
        if (value.isContainerNode()) {
            return value.isArray() ? "a list" : "a mapping";
        }
        String text = value.asText();
        String shown = text.length() > QUOTED_CHARACTERS ? text.substring(0, QUOTED_CHARACTERS) + "..." : text;
        return text.matches("-?[\\d.]+") ? shown : "'" + shown + "'";
    }

    private static Duration required(String text) {
        return ConfigDurations.parse(text).orElseThrow(() -> new IllegalArgumentException("no duration: " + text));
    }
}
