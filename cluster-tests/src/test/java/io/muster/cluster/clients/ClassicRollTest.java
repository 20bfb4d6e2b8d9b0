package io.muster.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.ChildProcess;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsConfig;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A Streams application with state and {@code exactly_once_v2} moves from the classic protocol by a rolling deploy. */
@Tag("full")
class ClassicRollTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int KEYS = 10;
    private static final int COUNTS_PER_WRITE = 20;
    private static final String SETTINGS = """
            coordinator:
              streams:
                heartbeatInterval: 500ms
                minHeartbeatInterval: 500ms
                initialRebalanceDelay: 0ms
            """;

    @RegisterExtension
    static final SharedKafka KAFKA_39 = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V3_9));

    @RegisterExtension
    static final SharedKafka KAFKA_44 = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private final List<CountingInstance> instances = new ArrayList<>();

    @TempDir
    private Path stateDir;

    @Test
    void roll_withARestartOfMusterInTheMiddle_countsEachRecordOnce_andTasksReturnToTheirState() throws Exception {
        String id = "classic-roll";
        String brokers = KAFKA_39.brokers().bootstrap();
        NumberedTopic.create(brokers, DigitCounter.input(id), 4, 1);
        NumberedTopic.create(brokers, DigitCounter.output(id), 1, 1);
        try (MusterCluster muster = MusterCluster.startOneProcess(KAFKA_39.brokers(), SETTINGS)) {
            // Given a classic instance at the brokers, and one at the gateway
            MusterNode node = muster.nodes().get(0);
            CountingInstance oldA = start(brokers, id, "a", "classic");
            CountingInstance oldB = start(muster.bootstrap(), id, "b", "classic");
            await().until(() -> oldA.active().size() == 2 && oldB.active().size() == 2);
            writeAndAwaitCounts(brokers, id, 1);
            Set<Integer> stateOfA = oldA.active();

            // When the first is replaced, then its successor waits, and the other does all the work
            oldA.close();
            CountingInstance newA = start(muster.bootstrap(), id, "a", "streams");
            awaitExplanation(node, id);
            writeAndAwaitCounts(brokers, id, 2);
            try (Admin tool = Admin.create(Map.of("bootstrap.servers", muster.bootstrap()))) {
                assertThat(tool.describeClassicGroups(List.of(id))
                                .all()
                                .get()
                                .get(id)
                                .members())
                        .singleElement()
                        .satisfies(member -> assertThat(member.clientId()).contains("-StreamThread-"));
            }

            // When Muster and the classic instance restart, then the wait goes on
            node.stop();
            node.restart();
            awaitExplanation(node, id);
            oldB.stopSilently();
            CountingInstance restartedB = start(muster.bootstrap(), id, "b", "classic");
            writeAndAwaitCounts(brokers, id, 3);
            assertThat(newA.active()).isEmpty();

            // When the last classic instance stops without leaving, then the others take over
            restartedB.stopSilently();
            CountingInstance newB = start(muster.bootstrap(), id, "b", "streams");
            writeAndAwaitCounts(brokers, id, 4);
            await().until(() -> newA.active().size() == 2 && newB.active().size() == 2);
            assertThat(newA.active()).isEqualTo(stateOfA);
            stopInstances();
        }
    }

    @Test
    void instanceOfTheOldestRelease_waitsAndTakesOver() throws Exception {
        String id = "classic-roll-of-4-1";
        String brokers = KAFKA_44.brokers().bootstrap();
        NumberedTopic.create(brokers, DigitCounter.output(id), 1, 1);
        try (MusterCluster muster = MusterCluster.startOne(KAFKA_44.brokers(), SETTINGS);
                NumberedTopic numbers = new NumberedTopic(brokers, DigitCounter.input(id), 2);
                KafkaStreams classic = DigitCounter.classic(muster.bootstrap(), id, stateDir.resolve("a"))) {
            // Given
            classic.start();
            numbers.write(KEYS * COUNTS_PER_WRITE);
            awaitCounts(brokers, id, 1);
            try (ChildProcess successor =
                    DigitCounter.start(StreamsRelease.V4_1, muster.bootstrap(), id, "b", stateDir)) {
                awaitExplanation(muster.nodes().get(0), id);

                // When
                classic.close(CloseOptions.groupMembershipOperation(GroupMembershipOperation.LEAVE_GROUP));
                numbers.write(KEYS * COUNTS_PER_WRITE);

                // Then
                awaitCounts(brokers, id, 2);
                assertThat(successor.isAlive()).isTrue();
            }
        }
    }

    @AfterEach
    void stopInstances() {
        instances.forEach(CountingInstance::stopSilently);
    }

    private CountingInstance start(String bootstrap, String id, String name, String protocol) {
        Map<String, String> settings = new HashMap<>(Map.of(
                StreamsConfig.GROUP_PROTOCOL_CONFIG, protocol, StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, "0"));
        if (protocol.equals("classic")) {
            settings.putAll(Map.of("session.timeout.ms", "6000", "heartbeat.interval.ms", "500"));
        }
        CountingInstance instance = new CountingInstance(
                new CountingInstance.Application(
                        bootstrap, id, DigitCounter.input(id), DigitCounter.output(id), StreamsConfig.EXACTLY_ONCE_V2),
                name,
                stateDir,
                settings);
        instances.add(instance);
        return instance;
    }

    private ConditionFactory await() {
        return Awaitility.await()
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(200))
                .failFast(() -> assertThat(instances)
                        .extracting(CountingInstance::failure)
                        .allMatch(Objects::isNull));
    }

    private void awaitExplanation(MusterNode node, String id) {
        await().untilAsserted(() -> assertThat(node.run("groups explain " + id).output())
                .containsIgnoringWhitespaces(
                        "wait without tasks, because the brokers list 1 instance with the classic protocol"));
    }

    private void writeAndAwaitCounts(String brokers, String id, int writes) {
        Map<String, Object> config = Map.of("bootstrap.servers", brokers, "max.in.flight.requests.per.connection", 1);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < KEYS * COUNTS_PER_WRITE; i++) {
                int key = i % KEYS;
                var unused = producer.send(new ProducerRecord<>(DigitCounter.input(id), key % 4, "key-" + key, ""));
            }
        }
        awaitCounts(brokers, id, writes);
    }

    private void awaitCounts(String brokers, String id, int writes) {
        await().untilAsserted(() -> {
            Map<String, List<Integer>> counts = new HashMap<>();
            TopicReading.committed(
                    brokers,
                    DigitCounter.output(id),
                    record -> counts.computeIfAbsent(record.key(), key -> new ArrayList<>())
                            .add(Integer.valueOf(record.value())));
            assertThat(counts.values())
                    .hasSize(KEYS)
                    .containsOnly(IntStream.rangeClosed(1, writes * COUNTS_PER_WRITE)
                            .boxed()
                            .toList());
        });
    }
}
