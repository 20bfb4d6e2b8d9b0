package io.muster.cluster.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.ChildProcess;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.DigitCounter;
import io.muster.cluster.kit.MonitoredNode;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.kit.StreamsRelease;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.streams.DirectCounter.Guarantee;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Kafka Streams 4.1 to 4.4 restore and write their state at the brokers, side by side. Each guarantee has a node, whose traffic is measured. */
@Tag("soak")
class DirectConnectionsTest {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String INPUT = "direct-numbers";
    private static final String TABLE = "direct-digits";
    private static final int DIGITS = 10;
    private static final int ROW_BYTES = 400_000;
    private static final int LATER_NUMBERS = 20;

    /** Less than one instance reads for the global table, and than one task's changelog. */
    private static final double WITHOUT_STATE_BYTES = 2_000_000;

    private static final String SENT = "muster_gateway_client_sent_bytes_total";
    private static final String RECEIVED = "muster_gateway_client_received_bytes_total";

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private final Map<String, ChildProcess> releases = new TreeMap<>();

    @AfterEach
    void stopApplications() {
        releases.values().forEach(ChildProcess::close);
    }

    @Test
    void applications_whoseStateBypassesTheGateway_restoreItAndCountEachRecordOnce(@TempDir Path stateDir)
            throws Exception {
        String brokers = KAFKA.brokers().bootstrap();
        MonitoredNode atLeastOnce = new MonitoredNode();
        MonitoredNode exactlyOnce = new MonitoredNode();
        try (MusterCluster first = start(atLeastOnce);
                MusterCluster second = start(exactlyOnce);
                NumberedTopic numbers = new NumberedTopic(brokers, INPUT, 2)) {
            // Given
            writeTable(brokers);
            numbers.write(DirectCounter.FIRST_NUMBERS);
            List<String> args =
                    List.of(stateDir.toString(), brokers, INPUT, TABLE, first.bootstrap(), second.bootstrap());
            start("4.4", System.getProperty("java.class.path"), stateDir, args);
            for (StreamsRelease release : StreamsRelease.values()) {
                start(release.number(), release.classPath(), stateDir, args);
            }

            // When each application has handed a task with state to a new instance
            awaitSecondInstances(first, Guarantee.AT_LEAST_ONCE);
            awaitSecondInstances(second, Guarantee.EXACTLY_ONCE);
            numbers.write(LATER_NUMBERS);

            // Then
            int written = DirectCounter.FIRST_NUMBERS + LATER_NUMBERS;
            for (Guarantee guarantee : Guarantee.values()) {
                for (String id : ids(guarantee)) {
                    whileRunning().untilAsserted(() -> OlderStreamsTest.assertCountedTo(brokers, id, written / DIGITS));
                }
            }
            assertThat(atLeastOnce.value(SENT)).isPositive().isLessThan(WITHOUT_STATE_BYTES);
            assertThat(atLeastOnce.value(RECEIVED)).isPositive().isLessThan(WITHOUT_STATE_BYTES);
            assertThat(exactlyOnce.value(SENT)).isPositive().isLessThan(WITHOUT_STATE_BYTES);
            assertThat(exactlyOnce.value(RECEIVED))
                    .as("the changelogs that the transactional producers write")
                    .isGreaterThan((double) releases.size() * written * DirectCounter.STATE_BYTES);
        }
    }

    private static MusterCluster start(MonitoredNode monitoring) {
        return MusterCluster.startOne(KAFKA.brokers(), OlderStreamsTest.SETTINGS + monitoring.config());
    }

    private void start(String release, String classPath, Path stateDir, List<String> args) throws Exception {
        for (Guarantee guarantee : Guarantee.values()) {
            String output = DigitCounter.output(DirectCounter.id(release, guarantee));
            NumberedTopic.create(KAFKA.brokers().bootstrap(), output, 1, 1);
        }
        List<String> mainAndArgs = new ArrayList<>(List.of(DirectCounter.class.getName(), release));
        mainAndArgs.addAll(args);
        Path log = Path.of("target", "instances", "direct-" + release + ".log");
        Files.deleteIfExists(log);
        List<String> options =
                List.of("-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + stateDir);
        releases.put(release, ChildProcess.start("Streams " + release, log, options, classPath, mainAndArgs));
        releases.get(release).awaitLine("kafka-streams-" + release + ".", LIMIT);
    }

    private static void writeTable(String brokers) throws ExecutionException, InterruptedException {
        NumberedTopic.create(brokers, TABLE, 1, 1);
        try (KafkaProducer<String, String> producer = ClientSettings.at(brokers).newProducer()) {
            for (int digit = 0; digit < DIGITS; digit++) {
                producer.send(new ProducerRecord<>(TABLE, Integer.toString(digit), " ".repeat(ROW_BYTES)))
                        .get();
            }
        }
    }

    private void awaitSecondInstances(MusterCluster muster, Guarantee guarantee) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", muster.bootstrap()))) {
            for (String id : ids(guarantee)) {
                whileRunning()
                        .ignoreException(ExecutionException.class)
                        .untilAsserted(() -> OlderStreamsTest.assertEachRunsATaskOfEachSubtopology(admin, id));
            }
        }
    }

    private List<String> ids(Guarantee guarantee) {
        return releases.keySet().stream()
                .map(release -> DirectCounter.id(release, guarantee))
                .toList();
    }

    private ConditionFactory whileRunning() {
        return Awaitility.await()
                .atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .failFast(
                        "an application has ended, see target/instances",
                        () -> !releases.values().stream().allMatch(ChildProcess::isAlive));
    }
}
