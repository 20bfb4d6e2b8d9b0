package io.muster.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.muster.server.config.SecretFile;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.recursive.comparison.RecursiveComparator;
import org.assertj.core.api.recursive.comparison.RecursiveComparisonConfiguration;

/**
 * Finds out what a build's parser does with configuration keys, by changing one key of a small file. The facts about a key are
 * {@code default=V} (the result is the same as without the key), {@code effective=V} (it differs), and, for a key that cannot be changed by
 * itself, {@code checked=V} (the file is refused for this value).
 */
final class ConfigSurface {
    private static final String KEY = "key ";
    private static final String EXAMPLE = "deploy/src/main/config/muster.yaml";
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Pattern NUMBER = Pattern.compile("(\\d+)([a-z]*)");
    private static final String MISSING_FILE = "/missing";
    private static final List<String> GUESSES =
            List.of("127.0.0.2", "[gateway]", "[127.0.0.2:9092]", "{\"retries\":\"1\"}", MISSING_FILE);

    /** What doctor compares holds every value that was read, even one that is then ignored. */
    private static final RecursiveComparator RESULTS =
            new RecursiveComparator(RecursiveComparisonConfiguration.builder()
                    .withIgnoredFields("cluster.sharedSettings")
                    .build());

    private final Build build;
    private final Path directory;
    private final Map<String, Object> results = new HashMap<>();

    private record Refusal(String message) {}

    /** @param directory for certificates and files */
    ConfigSurface(Build build, Path directory) throws Exception {
        this.build = build;
        this.directory = directory;
        Build.Run certs =
                Build.THIS.run(List.of("certs", "--out=" + directory.resolve("certs"), "--node=any=localhost"));
        assertThat(certs.exit()).as(certs.err()).isZero();
        SecretFile.create(directory.resolve("secret"), "known to this cluster only");
    }

    /** The build's example file, without comments. */
    String example() throws IOException {
        return build.source(EXAMPLE).replaceAll("(?m)^\\s*(#.*)?\n", "");
    }

    /** Tries the keys of the build's reference page. */
    void addOwnKeys(Surface surface) throws Exception {
        Map<String, List<String>> keys = new TreeMap<>();
        addKeysOfReference(keys, build.source("docs/configuration.md"));
        for (Map.Entry<String, List<String>> key : keys.entrySet()) {
            addKey(surface, key.getKey(), key.getValue());
        }
    }

    /** Adds what this build does with the keys and values of a release. */
    void addKeysOf(Surface released, Surface surface) throws Exception {
        for (Map.Entry<String, Set<String>> key : released.within(KEY).entrySet()) {
            for (String fact : key.getValue()) {
                String value = fact.substring(fact.indexOf('=') + 1);
                surface.add(KEY + key.getKey(), outcome(key.getKey(), value) + "=" + value);
            }
        }
    }

    /** Adds whether an example loads as it is, and with its nodes on this machine. */
    void addExample(String example, Surface surface) throws Exception {
        String local = example.replace("/etc/muster/tls", directory + "/certs/any")
                .replace("/var/lib/muster", directory.toString());
        surface.add("example", verdict(local));
        surface.add("example on loopback", verdict(local.replaceAll("muster(\\d):", "127.0.0.$1:")));
    }

    private String verdict(String file) throws Exception {
        return parse(file) instanceof Refusal ? "refused" : "loads";
    }

    /** @param documented its default and the other values that the documentation names */
    private void addKey(Surface surface, String key, List<String> documented) throws Exception {
        List<String> values = new ArrayList<>(documented);
        for (String value : documented) {
            Matcher number = NUMBER.matcher(value);
            if (number.matches()) {
                values.add((Long.parseLong(number.group(1)) + 1) + number.group(2));
                values.add((Long.parseLong(number.group(1)) - 1) + number.group(2));
            }
        }
        values.addAll(GUESSES);
        Map<String, String> first = new TreeMap<>();
        for (String value : values) {
            String outcome = outcome(key, value);
            first.putIfAbsent(outcome, value);
            if (outcome.equals("checked") && value.equals(MISSING_FILE)) {
                first.put(outcome, value); // the one value that is wrong on every machine
            }
            if (documented.contains(value) && value.matches("[a-z]+") && outcome.equals("effective")) {
                surface.add(KEY + key, outcome + "=" + value); // every choice counts, but one number is enough
            }
        }
        first.remove("refused");
        if (first.containsKey("effective")) {
            first.remove("checked");
        }
        assertThat(first).as("what is known of %s", key).isNotEmpty();
        first.forEach((outcome, value) -> surface.add(KEY + key, outcome + "=" + value));
    }

    private String outcome(String key, String value) throws Exception {
        ObjectNode file = fileFor(key);
        Object without = parse(YAML.writeValueAsString(file));
        int dot = key.lastIndexOf('.');
        file.withObject("/" + key.substring(0, dot).replace('.', '/'))
                .set(key.substring(dot + 1), YAML.readTree(value));
        Object with = parse(YAML.writeValueAsString(file));
        if (with instanceof Refusal refusal) {
            // The complaint about an unknown key does not repeat its value.
            return refusal.message().contains(value) ? "checked" : with.equals(without) ? "default" : "refused";
        }
        return without instanceof Refusal || RESULTS.compare(with, without) != 0 ? "effective" : "default";
    }

    /** The least file in which a key has a meaning. */
    private ObjectNode fileFor(String key) throws IOException {
        ObjectNode file = (ObjectNode) YAML.readTree("""
                cluster: {name: test}
                node: {id: a, dataDirectory: '%s'}
                nodes: [{id: a, raft: '127.0.0.1:7071', rpc: '127.0.0.1:7070'}]
                upstream: {bootstrapServers: ['127.0.0.1:9092']}
                """.formatted(directory));
        if (key.matches("gateway\\.tls\\.(?!keyStoreFile).*")) {
            file.withObject("/gateway/tls")
                    .put("certificateFile", directory + "/certs/any/listener.crt")
                    .put("keyFile", directory + "/certs/any/listener.key");
        } else if (key.equals("cluster.allowPlaintext")) {
            file.withObject("/cluster").put("secretFile", directory + "/secret");
            file.withObject("/node").put("listenHost", "0.0.0.0");
        } else if (key.equals("gateway.allowPlaintext")) {
            file.withObject("/gateway").put("listenHost", "0.0.0.0");
            file.withObject("/upstream/properties").put("security.protocol", "SSL");
        } else if (key.equals("console.allowPlaintext")) {
            file.withObject("/console").put("port", 9180).put("listenHost", "0.0.0.0");
        } else if (key.matches("(monitoring|console)\\.(?!port).*")) {
            file.withObject("/" + key.substring(0, key.indexOf('.'))).put("port", 9180);
        }
        return file;
    }

    /** The build's own record of the configuration, or a refusal. */
    private Object parse(String text) throws Exception {
        if (!results.containsKey(text)) {
            Path file = Files.writeString(directory.resolve("probe.yaml"), text);
            Class<?> parser = build.load("io.muster.server.config.ConfigFile");
            try {
                results.put(
                        text,
                        build.inside(() -> parser.getMethod("read", Path.class).invoke(null, file)));
            } catch (InvocationTargetException e) {
                results.put(
                        text,
                        new Refusal(String.valueOf(e.getCause().getMessage())
                                .replace(directory.toString(), "")
                                .replaceAll("yaml:\\d+", "yaml")));
            }
        }
        return results.get(text);
    }

    /** A row is {@code | `key` | values | `default` | meaning |}, and a cell may have a line for each of several keys. */
    private static void addKeysOfReference(Map<String, List<String>> keys, String reference) {
        String section = "";
        for (String line : reference.lines().toList()) {
            if (line.startsWith("## ")) {
                section = line.substring("## ".length());
            } else if (line.startsWith("| `") && section.matches("(?!nodes$)[a-z.]+")) {
                List<String[]> cells = Stream.of(
                                line.replace("`", "").substring(2).split(" \\| "))
                        .map(cell -> cell.split("<br>"))
                        .toList();
                for (int i = 0; i < cells.get(0).length; i++) {
                    String range = cells.get(1)[i];
                    keys.put(
                            section + "." + cells.get(0)[i],
                            Stream.concat(Stream.of(cells.get(2)[i]), Stream.of(range.split(" (to|or) ")))
                                    .filter(value -> !value.equals("-") && !value.equals(range))
                                    .map(value -> value.contains(", ") ? "[" + value.replace(" ", "") + "]" : value)
                                    .toList());
                }
            }
        }
    }
}
