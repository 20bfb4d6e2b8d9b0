package io.muster.cluster.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.ChildProcess;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.DigitCounter;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.kit.StreamsRelease;
import io.muster.cluster.kit.TopicReading;
import io.muster.cluster.nodes.MusterCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.common.GroupState;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Applications of Kafka Streams 4.1 to 4.3 run through Muster, in front of brokers without the streams protocol. */
@Tag("soak")
public class OlderStreamsTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int PARTITIONS = 2;
    private static final int DIGITS = 10;
    private static final int COUNTS_PER_WRITE = 20;
    static final String SETTINGS = """
            coordinator:
              streams:
                heartbeatInterval: 500ms
                minHeartbeatInterval: 500ms
                initialRebalanceDelay: 0ms
            """;

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private static MusterCluster muster;

    @BeforeAll
    static void start() {
        muster = MusterCluster.startOne(KAFKA.brokers(), SETTINGS);
    }

    @AfterAll
    static void stop() {
        muster.close();
    }

    @ParameterizedTest
    @EnumSource
    void statefulApplication_thatGetsASecondInstance_countsEachRecordOnce(
            StreamsRelease release, @TempDir Path stateDir) throws Exception {
        String id = "older-streams-" + release.number().replace('.', '-');
        String brokers = KAFKA.brokers().bootstrap();
        NumberedTopic.create(brokers, DigitCounter.output(id), 1, 1);
        try (NumberedTopic numbers = new NumberedTopic(brokers, DigitCounter.input(id), PARTITIONS);
                Admin admin = Admin.create(Map.of("bootstrap.servers", muster.bootstrap()));
                ChildProcess first = DigitCounter.start(release, muster.bootstrap(), id, "a", stateDir)) {
            // Given
            numbers.write(DIGITS * COUNTS_PER_WRITE);
            first.awaitLine("kafka-streams-" + release.number() + ".", LIMIT);
            whileRunning(first).untilAsserted(() -> assertCountedTo(brokers, id, COUNTS_PER_WRITE));

            // When
            try (ChildProcess second = DigitCounter.start(release, muster.bootstrap(), id, "b", stateDir)) {
                numbers.write(DIGITS * COUNTS_PER_WRITE);
                whileRunning(first, second).untilAsserted(() -> assertEachRunsATaskOfEachSubtopology(admin, id));
                numbers.write(DIGITS * COUNTS_PER_WRITE);

                // Then the counts go on from the state that has moved
                whileRunning(first, second).untilAsserted(() -> assertCountedTo(brokers, id, 3 * COUNTS_PER_WRITE));
            }
        }
    }

    private static ConditionFactory whileRunning(ChildProcess... instances) {
        return Awaitility.await()
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(300))
                .failFast(
                        "an instance has ended, see " + instances[0].log().getParent(),
                        () -> !Stream.of(instances).allMatch(ChildProcess::isAlive));
    }

    static void assertEachRunsATaskOfEachSubtopology(Admin admin, String id)
            throws ExecutionException, InterruptedException {
        StreamsGroupDescription group =
                admin.describeStreamsGroups(List.of(id)).all().get().get(id);
        assertThat(group.groupState()).isEqualTo(GroupState.STABLE);
        assertThat(group.members())
                .hasSize(2)
                .allSatisfy(member -> assertThat(member.assignment().activeTasks())
                        .extracting(tasks -> tasks.partitions().size())
                        .containsExactly(1, 1));
    }

    public static void assertCountedTo(String brokers, String id, int last) {
        Map<String, List<Integer>> counts = new HashMap<>();
        TopicReading.committed(
                brokers,
                DigitCounter.output(id),
                record -> counts.computeIfAbsent(record.key(), digit -> new ArrayList<>())
                        .add(Integer.valueOf(record.value())));
        assertThat(counts.values())
                .hasSize(DIGITS)
                .containsOnly(IntStream.rangeClosed(1, last).boxed().toList());
    }
}
