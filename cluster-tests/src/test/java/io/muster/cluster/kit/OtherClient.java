package io.muster.cluster.kit;

import io.muster.testing.Prerequisites;
import java.nio.file.Files;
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
    private static final String CLIENTS = System.getenv("OTHER_CLIENTS");
    private static final Path SPRING = Path.of("target", "spring");

    /** Those that the system properties name, see docs/testing.md. */
    public static List<OtherClient> installed() {
        List<OtherClient> all = new ArrayList<>();
        property("soak.python")
                .ifPresent(python -> all.addAll(List.of(librdkafka(python, true), librdkafka(python, false))));
        property("soak.nodeModules")
                .ifPresent(modules -> all.addAll(
                        List.of(node("kafkajs", "kafkajs", modules), node("platformatic", "platformatic", modules))));
        property("soak.oldClients")
                .ifPresent(directories -> Stream.of(directories.split(","))
                        .map(Path::of)
                        .map(OtherClient::java)
                        .forEach(all::add));
        return all;
    }

    /** Skips the test unless all of {@link #atDefaults} are installed; in CI, fails it. */
    public static void requireAll() {
        Librdkafka.require();
        Prerequisites.require(
                CLIENTS != null && Files.isExecutable(Path.of(CLIENTS, "bin", "node")),
                "OTHER_CLIENTS names no directory with Node.js, kafka-python and the libraries that .ci/run installs");
        Prerequisites.require(Files.isDirectory(SPRING), SPRING + " is missing: build with -Pfull or -Psoak");
    }

    /** The consumers that {@code .ci/run} installs. With the variable {@code DEFAULTS}, they have no setting that the docs advise. */
    public static List<OtherClient> atDefaults() {
        String modules = CLIENTS + "/node_modules";
        String path = "PATH=" + CLIENTS + "/bin";
        return List.of(
                librdkafkaAtDefaults(true),
                librdkafkaAtDefaults(false),
                python("kafka-python", "kafka_python.py"),
                node("kafkajs", "kafkajs", modules, path),
                node("platformatic", "platformatic", modules, path),
                node("platformatic-committed", "platformatic", modules, path, "MODE=committed"),
                new OtherClient(
                        "spring",
                        true,
                        List.of(
                                "java",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                SPRING + "/*",
                                "--source",
                                "17",
                                SCRIPTS + "SpringListener.java.src")));
    }

    /** The classic consumers whose groups Muster is asked to adopt. */
    public static List<OtherClient> forAdoption() {
        return Stream.concat(
                        Stream.of("eager", "cooperative", "custom").map(OtherClient::java39),
                        atDefaults().stream()
                                .filter(client -> client.name.matches("librdkafka-classic|kafka-python|kafkajs")))
                .toList();
    }

    public static OtherClient librdkafkaAtDefaults(boolean modern) {
        return librdkafka(Librdkafka.require(), modern);
    }

    /** No consumer: it prints a group's committed offsets as if it had read those records. */
    public static OtherClient kafkaPythonAdmin() {
        return python("kafka-python-admin", "kafka_python_admin.py");
    }

    /** By default, platformatic begins at the end of each partition, whatever its group has committed. */
    public boolean resumesAtCommit() {
        return !name.startsWith("platformatic") || command.contains("MODE=committed");
    }

    /** Platformatic asks for its offsets with a member id but no generation, which Kafka's consumer groups refuse. */
    public boolean canMigrate() {
        return !command.contains("MODE=committed");
    }

    public boolean hasCustomAssignor() {
        return command.contains("ASSIGNOR=custom");
    }

    /** Its log goes to {@link #logOf} its group. */
    public ProcessBuilder process(String bootstrap, String group, String topic) {
        return new ProcessBuilder(Stream.concat(command.stream(), Stream.of(bootstrap, group, topic))
                        .toList())
                .redirectError(logOf(group).toFile());
    }

    public static Path logOf(String group) {
        return Path.of("target", group + ".log");
    }

    private static OtherClient librdkafka(String python, boolean modern) {
        return new OtherClient(
                modern ? "librdkafka" : "librdkafka-classic",
                modern,
                List.of("env", "PROTOCOL=" + (modern ? "consumer" : "classic"), python, SCRIPTS + "librdkafka.py"));
    }

    private static OtherClient node(String name, String script, String modules, String... variables) {
        List<String> command = new ArrayList<>(List.of("env", "NODE_PATH=" + modules));
        command.addAll(List.of(variables));
        command.addAll(List.of("node", SCRIPTS + script + ".cjs"));
        return new OtherClient(name, false, command);
    }

    private static OtherClient python(String name, String script) {
        return new OtherClient(name, false, List.of(CLIENTS + "/bin/python", SCRIPTS + script));
    }

    private static OtherClient java(Path jars) {
        return new OtherClient(
                "java-" + jars.getFileName(),
                false,
                List.of("java", "-XX:TieredStopAtLevel=1", "-cp", jars + "/*", SCRIPTS + "OldConsumer.java"));
    }

    private static OtherClient java39(String assignor) {
        String command =
                "env ASSIGNOR=%s java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp @target/old-kafka.classpath %s"
                        .formatted(assignor, SCRIPTS + "OldConsumer.java");
        return new OtherClient("java-3.9-" + assignor, false, List.of(command.split(" ")));
    }

    private static Optional<String> property(String name) {
        if (System.getProperty(name) == null) {
            LOG.info("-D{} would add clients to this test", name);
        }
        return Optional.ofNullable(System.getProperty(name));
    }
}
