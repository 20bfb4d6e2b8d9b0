package io.muster.cluster.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.ChildProcess;
import io.muster.testing.Prerequisites;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/**
 * A real librdkafka client in a process of its own, and what happens to it. Its log goes to {@code target/librdkafka/NAME.log}; a setting such
 * as {@code debug=cgrp,eos,broker} adds to it.
 */
public final class Librdkafka implements AutoCloseable {
    private static final String PYTHON_VARIABLE = "CONFLUENT_KAFKA_PYTHON";
    private static final String PYTHON = System.getProperty("soak.python", System.getenv(PYTHON_VARIABLE));
    private static final String SCRIPT = "src/test/resources/clients/librdkafka.py";
    private static final Path LOGS = Path.of("target", "librdkafka");

    /** The detail of the first four is a partition, and that of the last three begins with the error's name. */
    public enum Kind {
        ASSIGNED,
        REVOKED,
        LOST,
        READ,
        /** A consumer's offsets, or a producer's transaction. */
        COMMITTED,
        ABORTED,
        ERROR,
        FATAL
    }

    /** @param nanoTime when this JVM saw it */
    public record Event(Kind kind, String detail, long nanoTime) {}

    private final String name;
    private final int earlierLogBytes;
    private final Process process;
    private final Queue<Event> events = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Void> output;

    private Librdkafka(String name, List<String> arguments, String... settings) {
        List<String> command = new ArrayList<>(List.of(require(), SCRIPT));
        command.addAll(arguments);
        command.addAll(List.of(settings));
        this.name = name;
        try {
            Path log = Files.createDirectories(LOGS).resolve(name + ".log");
            this.earlierLogBytes = Math.toIntExact(log.toFile().length());
            this.process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.output = CompletableFuture.runAsync(this::readEvents, task -> new Thread(task, name).start());
    }

    /** Returns the Python that has confluent-kafka, or else skips the test; in CI, fails it. Call it before starting a cluster. */
    public static String require() {
        Prerequisites.require(isInstalled(), PYTHON_VARIABLE + " names no Python with confluent-kafka");
        return PYTHON;
    }

    public static boolean isInstalled() {
        return PYTHON != null && Files.isExecutable(Path.of(PYTHON));
    }

    /**
     * Reads a topic from its beginning, and commits what it has read five times a second.
     *
     * @param protocol {@code consumer} or {@code classic}
     * @param settings more of librdkafka's, each as {@code name=value}
     */
    public static Librdkafka consumer(
            String bootstrap, String group, String protocol, String topic, String... settings) {
        return new Librdkafka(
                group,
                List.of(
                        "consume",
                        topic,
                        "bootstrap.servers=" + bootstrap,
                        "group.id=" + group,
                        "group.protocol=" + protocol),
                settings);
    }

    /**
     * Processes nothing of a partition from a record with the value {@code poison} on, and reports that as an error. Its events name the topic
     * before the partition, and a read has the offset last. The group has the consumer protocol.
     */
    public static Librdkafka stoppingAtPoison(String bootstrap, String group, List<String> topics) {
        return new Librdkafka(
                group,
                List.of(
                        "stop-at-poison",
                        String.join(",", topics),
                        "bootstrap.servers=" + bootstrap,
                        "group.id=" + group));
    }

    /** Commits up to ten transactions a second, each with a record for every partition. Retries and aborts as librdkafka's errors demand. */
    public static Librdkafka transactionalProducer(
            String bootstrap, String transactionalId, String topic, String... settings) {
        return new Librdkafka(
                transactionalId,
                List.of("transact", topic, "bootstrap.servers=" + bootstrap, "transactional.id=" + transactionalId),
                settings);
    }

    /** Copies each record in a transaction that includes its offset. The group has the consumer protocol, and its name is the default transactional id. */
    public static Librdkafka copier(String bootstrap, String group, String from, String to, String... settings) {
        return new Librdkafka(
                group,
                List.of("copy", from + "," + to, "bootstrap.servers=" + bootstrap, "group.id=" + group),
                settings);
    }

    /**
     * A plain poll loop. It reports a read with partition and offset, and the values {@code hang} and {@code crash} as errors. It handles
     * 100 records a second with the value {@code work}.
     */
    public static Librdkafka ordinary(String topic, Map<String, Object> settings) {
        return new Librdkafka(
                topic,
                List.of("ordinary", topic),
                settings.entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue())
                        .toArray(String[]::new));
    }

    /** Sends a line to an {@link #ordinary} consumer. */
    public void tell(String line) {
        new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8).println(line);
    }

    /** Lets an {@link #ordinary} consumer leave its group and end. */
    public void stop() {
        tell("stop");
        try {
            output.orTimeout(1, TimeUnit.MINUTES).join();
        } finally {
            close();
        }
    }

    /** Stops its process until {@link #resume}, as a long pause of its machine does. */
    public void pause() {
        ChildProcess.pause(name, process.pid());
    }

    public void resume() {
        ChildProcess.resume(name, process.pid());
    }

    public String name() {
        return name;
    }

    /** What the clients of its name have logged since its start. */
    public String log() {
        try {
            byte[] all = Files.readAllBytes(LOGS.resolve(name + ".log"));
            return new String(all, earlierLogBytes, all.length - earlierLogBytes, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Those of these kinds so far, in their order. */
    public List<Event> events(Kind... kinds) {
        List<Kind> wanted = List.of(kinds);
        return events.stream().filter(event -> wanted.contains(event.kind())).toList();
    }

    /** Returns the first such event after this {@link System#nanoTime}. Fails at once if the client has failed for good. */
    public Event await(Kind kind, long sinceNanos, Duration limit) {
        return await(kind.name(), event -> event.kind() == kind, sinceNanos, limit);
    }

    /** Returns the first read from this partition after this {@link System#nanoTime}. */
    public Event awaitRead(int partition, long sinceNanos, Duration limit) {
        String detail = Integer.toString(partition);
        return await(
                "READ " + detail,
                event -> event.kind() == Kind.READ && event.detail().equals(detail),
                sinceNanos,
                limit);
    }

    private Event await(String description, Predicate<Event> wanted, long sinceNanos, Duration limit) {
        Predicate<Event> awaited = wanted.and(event -> event.nanoTime() - sinceNanos > 0);
        Awaitility.await(name + " reports " + description)
                .atMost(limit)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .failFast(this::assertRunning)
                .untilAsserted(
                        () -> assertThat(events.stream().anyMatch(awaited)).isTrue());
        return events.stream().filter(awaited).findFirst().orElseThrow();
    }

    private void assertRunning() {
        output.getNow(null);
        assertThat(events(Kind.FATAL)).as("fatal errors of %s", name).isEmpty();
        assertThat(output).as("%s runs, see its log in %s", name, LOGS).isNotDone();
    }

    private void readEvents() {
        process.inputReader(StandardCharsets.UTF_8).lines().forEach(line -> {
            String[] words = line.split(" ", 2);
            events.add(new Event(Kind.valueOf(words[0]), words.length > 1 ? words[1] : "", System.nanoTime()));
        });
    }

    /** Kills it, so a consumer does not leave its group. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
