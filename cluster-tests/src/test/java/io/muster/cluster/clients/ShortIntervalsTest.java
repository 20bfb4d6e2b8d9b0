package io.muster.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.StatusRuntimeException;
import io.muster.cluster.kafka.ChildProcess;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.ConsumingMember;
import io.muster.cluster.kit.DigitCounter;
import io.muster.cluster.kit.GroupView;
import io.muster.cluster.kit.Librdkafka;
import io.muster.cluster.kit.Librdkafka.Kind;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.kit.StreamsRelease;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.cluster.nodes.OneClusterAtATime;
import io.muster.cluster.streams.OlderStreamsTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Clients at their default settings lose the leader in the middle of a rebalance, when their heartbeat intervals are shortest. */
@Tag("soak")
@OneClusterAtATime
class ShortIntervalsTest {
    private static final Logger LOG = LoggerFactory.getLogger(ShortIntervalsTest.class);
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final int PARTITIONS = 2;
    private static final int DIGITS = 10;

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    @AutoClose
    private final MusterCluster muster = MusterCluster.start(KAFKA.brokers(), "");

    private int timesLost;

    @Test
    void consumers_keepTheirSessions() throws Exception {
        Librdkafka.require();
        String java = "short-java";
        String librdkafka = "short-librdkafka";
        ConcurrentMap<String, Integer> seen = new ConcurrentHashMap<>();
        Map<String, Object> settings =
                Map.of("bootstrap.servers", muster.bootstrap(), "group.id", librdkafka, "group.protocol", "consumer");
        try (NumberedTopic topic = new NumberedTopic(KAFKA.brokers().bootstrap(), java, PARTITIONS);
                Librdkafka owner = Librdkafka.ordinary(topic.name(), settings);
                var idle = ClientSettings.at(muster.bootstrap())
                        .inGroup(java, "consumer")
                        .newConsumer()) {
            // Given a Java consumer that gives nothing up until it polls again, and a librdkafka consumer that stands
            // still
            idle.subscribe(List.of(topic.name()), new LossCounter());
            await().atMost(LIMIT).pollInSameThread().until(() -> {
                idle.poll(POLL);
                return idle.assignment().size() == PARTITIONS;
            });
            await().atMost(LIMIT).until(() -> owner.events(Kind.ASSIGNED).size() == PARTITIONS);
            owner.pause();
            try (ConsumingMember waiting = new ConsumingMember(muster.bootstrap(), java, topic.name(), seen);
                    Librdkafka successor = Librdkafka.ordinary(topic.name(), settings)) {
                List<GroupView> before = List.of(awaitTwoReconciling(java), awaitTwoReconciling(librdkafka));

                // When
                muster.awaitLeader(muster.nodes()).kill();
                owner.resume();

                // Then
                await().atMost(LIMIT).pollInSameThread().untilAsserted(() -> {
                    idle.poll(POLL);
                    assertThat(idle.assignment()).hasSize(1);
                    assertThat(waiting.partitions()).isOne();
                });
                assertThat(List.of(awaitTwoStable(java), awaitTwoStable(librdkafka)))
                        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("state")
                        .isEqualTo(before);
                assertThat(timesLost + waiting.timesLost()).isZero();
                assertThat(List.of(owner, successor))
                        .flatMap(each -> each.events(Kind.LOST, Kind.FATAL))
                        .isEmpty();
            }
        }
    }

    @Test
    void streams_keepsItsSession(@TempDir Path stateDir) throws Exception {
        loseLeader("short-streams", System.getProperty("java.class.path"), stateDir);
    }

    @ParameterizedTest
    @EnumSource
    void olderStreams_keepsItsSession(StreamsRelease release, @TempDir Path stateDir) throws Exception {
        loseLeader("short-streams-" + release, release.classPath(), stateDir);
    }

    private void loseLeader(String id, String classPath, Path stateDir) throws Exception {
        String brokers = KAFKA.brokers().bootstrap();
        NumberedTopic.create(brokers, DigitCounter.output(id), 1, 1);
        try (NumberedTopic numbers = new NumberedTopic(brokers, DigitCounter.input(id), PARTITIONS);
                ChildProcess owner = DigitCounter.start(classPath, muster.bootstrap(), id, "a", stateDir)) {
            // Given
            numbers.write(DIGITS);
            await().atMost(LIMIT).untilAsserted(() -> OlderStreamsTest.assertCountedTo(brokers, id, 1));
            owner.pause();
            try (ChildProcess waiting = DigitCounter.start(classPath, muster.bootstrap(), id, "b", stateDir)) {
                GroupView before = awaitTwoReconciling(id);

                // When
                Duration cpuBefore = cpuTime(waiting);
                long killedNanos = System.nanoTime();
                muster.awaitLeader(muster.nodes()).kill();
                owner.resume();
                numbers.write(DIGITS);

                // Then
                assertThat(awaitTwoStable(id).memberIds()).isEqualTo(before.memberIds());
                LOG.warn(
                        "{}: stable after {}, with {} of the waiting member's CPU",
                        id,
                        Duration.ofNanos(System.nanoTime() - killedNanos),
                        cpuTime(waiting).minus(cpuBefore));
                await().atMost(LIMIT).untilAsserted(() -> OlderStreamsTest.assertCountedTo(brokers, id, 2));
                assertThat(liveNode().run("groups history " + id).output())
                        .doesNotContainIgnoringCase("expired")
                        .doesNotContainIgnoringCase("fenced");
                assertThat(List.of(owner, waiting)).allMatch(ChildProcess::isAlive);
            }
        }
    }

    private static Duration cpuTime(ChildProcess process) {
        return ProcessHandle.of(process.pid())
                .orElseThrow()
                .info()
                .totalCpuDuration()
                .orElseThrow();
    }

    private GroupView awaitTwoReconciling(String group) {
        return await(group + " is reconciling")
                .atMost(LIMIT)
                .ignoreException(StatusRuntimeException.class)
                .until(
                        () -> GroupView.of(liveNode(), group),
                        view -> view.memberIds().size() == 2 && view.state().equalsIgnoreCase("Reconciling"));
    }

    private GroupView awaitTwoStable(String group) {
        AtomicReference<GroupView> view = new AtomicReference<>();
        await(group + " is stable")
                .atMost(LIMIT)
                .ignoreException(StatusRuntimeException.class)
                .untilAsserted(() -> {
                    view.set(GroupView.of(liveNode(), group));
                    assertThat(view.get().memberIds()).hasSize(2);
                    assertThat(view.get().state()).isEqualToIgnoringCase("Stable");
                });
        return view.get();
    }

    private MusterNode liveNode() {
        return muster.nodes().stream().filter(MusterNode::isAlive).findFirst().orElseThrow();
    }

    private final class LossCounter implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            timesLost++;
        }
    }
}
