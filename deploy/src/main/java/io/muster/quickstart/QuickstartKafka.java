package io.muster.quickstart;

import io.muster.server.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * A broker of Apache Kafka (KRaft) as a child process ({@link KafkaMain}).
 */
record QuickstartKafka(ChildJvm process, int port) implements AutoCloseable {
    /** The id of the first broker, which is also the controller; gateways show it at their base port plus this. */
    static final int BROKER_ID = 0;

    /** The broker that only {@link DirectRecordsDemo} has. */
    static final int SECOND_BROKER_ID = 1;

    /** Starts the first broker; returns before it is ready. */
    static QuickstartKafka start(QuickstartLayout layout, QuickstartOptions options)
            throws IOException, QuickstartException, InterruptedException {
        return start(BROKER_ID, Uuid.randomUuid().toString(), layout, options);
    }

    /** Starts a broker; returns before it is ready. */
    static QuickstartKafka start(int id, String clusterId, QuickstartLayout layout, QuickstartOptions options)
            throws IOException, QuickstartException, InterruptedException {
        boolean first = id == BROKER_ID;
        Path dir = layout.directory().resolve(first ? "kafka" : "kafka-" + id);
        int port = first ? layout.kafkaPort() : new DirectPorts(options.port()).secondBroker();
        Path data = dir.resolve("data");
        Files.createDirectories(dir);
        options.release().reserve(dir);
        Path properties = dir.resolve("server.properties");
        Files.writeString(properties, properties(id, data, port, layout.controllerPort(), options));
        List<String> jvmOptions = new ArrayList<>(ChildJvm.QUICK_START);
        jvmOptions.add("-Xmx512m");
        List<String> command =
                new ArrayList<>(List.of(KafkaMain.class.getName(), properties.toString(), data.toString()));
        command.addAll(List.of("--cluster-id", clusterId));
        if (first) {
            command.add("--standalone");
        }
        switch (options.release()) {
            case V4_4 -> {
                jvmOptions.add("-Dlogback.configurationFile=io/muster/quickstart/logback-kafka.xml");
                jvmOptions.addAll(ClassArchives.ofThisRun().useOrWrite("kafka", id));
                // Nothing but Muster shall answer the new group protocols.
                command.addAll(List.of("--feature", "group.version=0", "--feature", "streams.version=0"));
            }
            case V3_9 ->
                jvmOptions.addAll(List.of("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", "-cp", fetch("3.9.2", dir)));
        }
        return new QuickstartKafka(
                ChildJvm.start("Kafka", dir.resolve("kafka.log"), jvmOptions, command, options.keepsData()), port);
    }

    private static String fetch(String release, Path dir) throws QuickstartException, InterruptedException {
        try {
            return KafkaJars.fetch(release, dir.resolve("jars"));
        } catch (IOException e) {
            throw new QuickstartException(
                    "Maven is needed to fetch Kafka " + release + ", and failed: " + e.getMessage());
        }
    }

    private static String properties(int id, Path data, int port, int controllerPort, QuickstartOptions options) {
        String advertised = "PLAINTEXT://127.0.0.1:" + port;
        String listeners = advertised + (id == BROKER_ID ? ",CONTROLLER://127.0.0.1:" + controllerPort : "");
        if (options.directRecords()) {
            DirectPorts direct = new DirectPorts(options.port());
            listeners += "," + direct.listener(id);
            advertised += "," + direct.advertisedListener(id);
        }
        return """
                process.roles=%s
                node.id=%d
                controller.quorum.bootstrap.servers=127.0.0.1:%d
                listeners=%s
                advertised.listeners=%s
                controller.listener.names=CONTROLLER
                listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,DIRECT:PLAINTEXT
                log.dirs=%s
                offsets.topic.num.partitions=1
                offsets.topic.replication.factor=1
                transaction.state.log.num.partitions=1
                transaction.state.log.replication.factor=1
                transaction.state.log.min.isr=1
                share.coordinator.state.topic.replication.factor=1
                share.coordinator.state.topic.min.isr=1
                group.initial.rebalance.delay.ms=0
                """.formatted(
                id == BROKER_ID ? "broker,controller" : "broker", id, controllerPort, listeners, advertised, data);
    }

    /** Waits until the broker accepts connections. */
    void awaitReady(Waiter waiter) throws QuickstartException, InterruptedException {
        waiter.until("Kafka to start", () -> {
            process.ensureAlive();
            return FreePorts.accepts(port);
        });
    }

    /**
     * Asks the broker itself for a Streams group.
     *
     * @return the error with which it says that it does not have the protocol
     * @throws QuickstartException if it answers anything else
     */
    UnsupportedVersionException refusalOfStreamsGroup(String group) throws QuickstartException, InterruptedException {
        try (Admin admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap()))) {
            admin.describeStreamsGroups(List.of(group)).all().get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnsupportedVersionException refusal) {
                return refusal;
            }
            throw new QuickstartException("the broker should refuse Streams groups, but answered " + e.getCause(), e);
        }
        throw new QuickstartException("the broker should refuse Streams groups, but described " + group);
    }

    String bootstrap() {
        return "127.0.0.1:" + port;
    }

    @Override
    public void close() {
        process.close();
    }
}
