package io.muster.server.config;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.gateway.config.ClientPropertyKeys;
import io.muster.gateway.config.ClientPropertyKeys.Kind;
import io.muster.server.config.yaml.ConfigScalars;
import io.muster.server.config.yaml.ConfigSection;
import io.muster.server.config.yaml.ConfigVariables;
import io.muster.server.config.yaml.InvalidConfigException;
import io.muster.server.config.yaml.YamlDocument;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Collects what {@code upstream.properties} sets: a mapping, the name of a properties file, or a list of those, where the last one wins. */
final class PropertySources {
    private static final String KEY = "properties";
    private static final String FORMS =
            "must be a mapping of keys to values, the path of a properties file, or a list of those";
    private static final String BYTE_ORDER_MARK = "\u00EF\u00BB\u00BF";

    private final ConfigSection upstream;
    private final Map<String, ClientProperty> properties = new TreeMap<>();

    private PropertySources(ConfigSection upstream) {
        this.upstream = upstream;
    }

    /** By key. */
    static Map<String, ClientProperty> read(ConfigSection upstream) {
        PropertySources sources = new PropertySources(upstream);
        upstream.unparsed(KEY, "mapping or path").ifPresent(sources::addAll);
        return sources.properties;
    }

    private void addAll(JsonNode value) {
        if (value.isArray()) {
            IntStream.range(0, value.size()).forEach(i -> add(KEY + "[" + i + "]", value.get(i)));
        } else {
            add(KEY, value);
        }
    }

    private void add(String path, JsonNode source) {
        if (source.isObject()) {
            Map<String, ClientProperty> mapping = new HashMap<>();
            addMapping(path, "", source, mapping);
            properties.putAll(mapping);
        } else if (source.isTextual() && !source.asText().isBlank()) {
            try {
                addFile(path, source.asText());
            } catch (InvalidConfigException e) {
                upstream.fault(path, "upstream.properties: " + e.getMessage());
            }
        } else {
            upstream.refuse(KEY, FORMS);
        }
    }

    /** Nested keys are joined by dots, as Helm's {@code --set} splits them there. */
    private void addMapping(String outerPath, String prefix, JsonNode mapping, Map<String, ClientProperty> into) {
        for (Map.Entry<String, JsonNode> field : mapping.properties()) {
            String key = prefix + field.getKey();
            String path = outerPath + "." + field.getKey();
            JsonNode value = field.getValue();
            Kind kind = ClientPropertyKeys.kindOf(key);
            if (value.isObject() && kind != Kind.PASSWORD && !value.isEmpty()) {
                addMapping(path, key + ".", value, into);
            } else if (value.isContainerNode() && !isList(value, kind)) {
                upstream.fault(
                        path, upstream.at(KEY) + "." + YamlDocument.withoutValue(key) + " must be a single value");
            } else if (into.put(key, new ClientProperty(key, textOf(value, kind), path, "")) != null) {
                upstream.fault(path, upstream.at(KEY) + "." + YamlDocument.withoutValue(key) + " is set twice");
            }
        }
    }

    private static boolean isList(JsonNode value, Kind kind) {
        return value.isArray() && kind == Kind.LIST && value.valueStream().allMatch(JsonNode::isValueNode);
    }

    /** Kafka knows fewer spellings of numbers and flags than YAML does. Texts, such as the password 0123, stay as typed. */
    private static String textOf(JsonNode value, Kind kind) {
        if (value.isArray()) {
            return String.join(",", value.valueStream().map(JsonNode::asText).toList());
        }
        String typed = value.isNull() ? "" : value.asText();
        return switch (kind) {
            case NUMBER -> ConfigScalars.number(typed).map(String::valueOf).orElse(typed);
            case FLAG -> ConfigScalars.flag(typed).map(String::valueOf).orElse(typed);
            case TEXT, PASSWORD, LIST, FOR_PRODUCERS_OR_CONSUMERS, UNKNOWN -> typed;
        };
    }

    /** Reads it as Kafka's tools do, which is in ISO 8859-1. */
    private void addFile(String path, String written) throws InvalidConfigException {
        ConfigVariables variables = upstream.variables();
        String name = variables.resolve(upstream.at(path), written);
        Path file = variables.locate(name);
        if (name.matches("(?s).*(=|:\\s|\\n).*") && !Files.exists(file)) {
            throw new InvalidConfigException(
                    "write key: value, not key=value, or give only the path of a properties file");
        }
        String text = new String(ConfigVariables.bytesOf(file), StandardCharsets.ISO_8859_1);
        text = text.startsWith(BYTE_ORDER_MARK) ? text.substring(BYTE_ORDER_MARK.length()) : text;
        if (text.indexOf(0) >= 0) {
            throw new InvalidConfigException(file + " is not a properties file");
        }
        Properties loaded = new Properties();
        try {
            loaded.load(new StringReader(text));
        } catch (IOException | IllegalArgumentException e) {
            throw new InvalidConfigException(
                    file + " is not a properties file; a backslash in a value must be doubled");
        }
        List<String> lines = text.lines().toList();
        for (String key : loaded.stringPropertyNames()) {
            // Such a file usually serves applications too.
            if (ClientPropertyKeys.kindOf(key) != Kind.FOR_PRODUCERS_OR_CONSUMERS) {
                properties.put(key, new ClientProperty(key, loaded.getProperty(key), path, file + lineOf(key, lines)));
            }
        }
    }

    private static String lineOf(String key, List<String> lines) {
        Pattern setting = Pattern.compile("\\s*" + Pattern.quote(key) + "([=:\\s]|$)");
        return IntStream.range(0, lines.size())
                .filter(i -> setting.matcher(lines.get(i)).lookingAt())
                .mapToObj(i -> ":" + (i + 1))
                .reduce("", (earlier, later) -> later);
    }
}
