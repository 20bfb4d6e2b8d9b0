package io.muster.cli.quickstart;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A single-broker Apache Kafka (KRaft) as a child process ({@link KafkaMain}).
 */
final class QuickstartKafka implements AutoCloseable {
    /** The only broker's id; gateways show it at their base port plus this. */
    static final int BROKER_ID = 0;

    private static final Duration START_LIMIT = Duration.ofMinutes(3);

    private final ChildJvm process;
    private final int port;

    private QuickstartKafka(ChildJvm process, int port) {
        this.process = process;
        this.port = port;
    }

    /** Starts the broker; returns before it is ready. */
    static QuickstartKafka start(KafkaRelease release, Path dir, int port, int controllerPort)
            throws IOException, QuickstartException, InterruptedException {
        Path data = dir.resolve("data");
        Files.createDirectories(dir);
        release.reserve(dir);
        Path properties = dir.resolve("server.properties");
        Files.writeString(properties, properties(data, port, controllerPort));
        List<String> jvmOptions = new ArrayList<>(ChildJvm.QUICK_START);
        jvmOptions.add("-Xmx512m");
        List<String> command =
                new ArrayList<>(List.of(KafkaMain.class.getName(), properties.toString(), data.toString()));
        switch (release) {
            case V4_4 -> {
                jvmOptions.add("-Dlogback.configurationFile=io/muster/cli/quickstart/logback-kafka.xml");
                jvmOptions.addAll(ClassArchives.ofThisRun().useOrWrite("kafka"));
                // Nothing but Muster shall answer the new group protocols.
                command.addAll(List.of("--feature", "group.version=0", "--feature", "streams.version=0"));
            }
            case V3_9 ->
                jvmOptions.addAll(List.of("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", "-cp", fetch("3.9.2", dir)));
        }
        return new QuickstartKafka(ChildJvm.start("Kafka", dir.resolve("kafka.log"), jvmOptions, command), port);
    }

    private static String fetch(String release, Path dir) throws QuickstartException, InterruptedException {
        try {
            return KafkaJars.fetch(release, dir.resolve("jars"));
        } catch (IOException e) {
            throw new QuickstartException(
                    "Maven is needed to fetch Kafka " + release + ", and failed: " + e.getMessage());
        }
    }

    private static String properties(Path data, int port, int controllerPort) {
        return """
                process.roles=broker,controller
                node.id=%1$d
                controller.quorum.bootstrap.servers=127.0.0.1:%3$d
                listeners=PLAINTEXT://127.0.0.1:%2$d,CONTROLLER://127.0.0.1:%3$d
                advertised.listeners=PLAINTEXT://127.0.0.1:%2$d
                controller.listener.names=CONTROLLER
                listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
                log.dirs=%4$s
                offsets.topic.replication.factor=1
                transaction.state.log.replication.factor=1
                transaction.state.log.min.isr=1
                share.coordinator.state.topic.replication.factor=1
                share.coordinator.state.topic.min.isr=1
                group.initial.rebalance.delay.ms=0
                """.formatted(BROKER_ID, port, controllerPort, data);
    }

    /** Waits until the broker accepts connections; fails if the quickstart is stopped first. */
    void awaitReady(BooleanSupplier stopRequested) throws QuickstartException, InterruptedException {
        long deadline = System.nanoTime() + START_LIMIT.toNanos();
        while (!accepts()) {
            QuickstartException.throwIf(stopRequested);
            process.ensureAlive();
            if (System.nanoTime() > deadline) {
                throw new QuickstartException("Kafka did not start within " + START_LIMIT.toSeconds() + " s");
            }
            Thread.sleep(50);
        }
    }

    private boolean accepts() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    String bootstrap() {
        return "127.0.0.1:" + port;
    }

    ChildJvm process() {
        return process;
    }

    @Override
    public void close() {
        process.close();
    }
}
