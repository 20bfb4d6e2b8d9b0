package io.muster.cluster.clients;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A consumer of another language or age, in a process of its own. It prints the partition of each record.
 *
 * @param modern whether it uses {@code group.protocol=consumer}
 */
public record OtherClient(String name, boolean modern, List<String> command) {
    private static final Logger LOG = LoggerFactory.getLogger(OtherClient.class);
    private static final String SCRIPTS = "src/test/resources/readers/";

    /** Those that the system properties name, see docs/testing.md. */
    public static List<OtherClient> installed() {
        List<OtherClient> all = new ArrayList<>();
        property("soak.python")
                .ifPresent(python -> all.addAll(List.of(
                        new OtherClient(
                                "librdkafka",
                                true,
                                List.of("env", "PROTOCOL=consumer", python, SCRIPTS + "librdkafka.py")),
                        new OtherClient(
                                "librdkafka-classic",
                                false,
                                List.of("env", "PROTOCOL=classic", python, SCRIPTS + "librdkafka.py")))));
        property("soak.nodeModules")
                .ifPresent(modules -> all.addAll(List.of(node("kafkajs", modules), node("platformatic", modules))));
        property("soak.oldClients")
                .ifPresent(directories -> Stream.of(directories.split(","))
                        .map(Path::of)
                        .map(OtherClient::java)
                        .forEach(all::add));
        return all;
    }

    /** Its log goes to {@code target/GROUP.log}. */
    public ProcessBuilder process(String bootstrap, String group, String topic) {
        return new ProcessBuilder(Stream.concat(command.stream(), Stream.of(bootstrap, group, topic))
                        .toList())
                .redirectError(Path.of("target", group + ".log").toFile());
    }

    private static OtherClient node(String name, String modules) {
        return new OtherClient(name, false, List.of("env", "NODE_PATH=" + modules, "node", SCRIPTS + name + ".cjs"));
    }

    private static OtherClient java(Path jars) {
        return new OtherClient(
                "java-" + jars.getFileName(),
                false,
                List.of("java", "-XX:TieredStopAtLevel=1", "-cp", jars + "/*", SCRIPTS + "OldConsumer.java"));
    }

    private static Optional<String> property(String name) {
        if (System.getProperty(name) == null) {
            LOG.info("-D{} would add clients to this test", name);
        }
        return Optional.ofNullable(System.getProperty(name));
    }
}
