package io.muster.server.config;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.server.config.yaml.ConfigReading;
import io.muster.server.config.yaml.DeclaredKey;
import io.muster.server.config.yaml.InvalidConfigException;
import io.muster.server.config.yaml.YamlDocument;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds all keys by watching the parser. */
final class ParsedKeys {
    private ParsedKeys() {}

    /** By path. Whatever the parser only looked for is put into the file, until it shows no new key. */
    static Map<String, DeclaredKey> all() {
        ObjectNode tree = JsonNodeFactory.instance.objectNode();
        tree.putArray("nodes").addObject();
        while (true) {
            ConfigReading reading = read(tree);
            Map<String, DeclaredKey> keys = new LinkedHashMap<>();
            reading.keys().forEach(key -> keys.put(key.path(), key));
            List<String> unopened = reading.asked().stream()
                    .filter(path ->
                            !keys.containsKey(path) && tree.at(pointerOf(path)).isMissingNode())
                    .toList();
            if (unopened.isEmpty()) {
                return keys;
            }
            unopened.forEach(path -> tree.withObject(pointerOf(path)));
        }
    }

    static String pointerOf(String path) {
        return "/" + path.replace("[0]", ".0").replace('.', '/');
    }

    private static ConfigReading read(ObjectNode tree) {
        ConfigReading reading = new ConfigReading(new YamlDocument("muster.yaml", tree, Map.of()));
        try {
            ConfigFile.read(reading);
            throw new IllegalStateException("a file without values was accepted");
        } catch (InvalidConfigException expected) {
            return reading;
        }
    }
}
