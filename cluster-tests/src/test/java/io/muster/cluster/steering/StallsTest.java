package io.muster.cluster.steering;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.MonitoredNode;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.kit.PollLoop;
import io.muster.cluster.kit.SteadyProducer;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.rpc.proto.AdminWire.PartitionLag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A real consumer stops fetching one partition. Muster repairs that in one group, and the manual's probe restarts the member of another. */
@Tag("full")
class StallsTest {
    private static final String TOPIC = "stalling";
    private static final TopicPartition STALLED = new TopicPartition(TOPIC, 0);
    private static final String CONFIG = """
            coordinator:
              consumer: {heartbeatInterval: 500ms, minHeartbeatInterval: 500ms}
            health: {interval: 500ms, stuckAfter: 3s}
            """;

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private final Map<String, MonitoredNode> monitoring = new ConcurrentHashMap<>();

    @AutoClose
    private final MusterCluster muster = MusterCluster.startPrepared(KAFKA.brokers(), node -> {
        MonitoredNode monitored = monitoring.computeIfAbsent(node.id(), id -> new MonitoredNode());
        node.editConfig(text -> text + "\n" + CONFIG + monitored.config());
    });

    private final AtomicBoolean stalls = new AtomicBoolean();

    @Test
    @SuppressWarnings("try") // the members only have to run
    void stalledPartition_isRepaired_orFailsTheProbe_whileMusterIsUp() throws Exception {
        String brokers = KAFKA.brokers().bootstrap();
        NumberedTopic.create(brokers, TOPIC, 2, 1);
        MusterNode follower = muster.follower();
        assertThat(follower.run("groups config repaired --set consumer.stuck.action=reassign")
                        .exit())
                .isZero();
        ConcurrentMap<String, Integer> read = new ConcurrentHashMap<>();
        AtomicInteger written = new AtomicInteger();
        try (SteadyProducer producer =
                        SteadyProducer.withFixedDelay(ClientSettings.at(brokers), Duration.ofMillis(50), round -> {
                            int number = written.getAndIncrement();
                            round.send(TOPIC, number % 2, "", Integer.toString(number));
                        });
                PollLoop repaired = member("repaired", "consumer", read);
                PollLoop probed = member("probed", "classic", new ConcurrentHashMap<>())) {
            for (String group : List.of("repaired", "probed")) {
                GroupRequest request = GroupRequest.newBuilder()
                        .setGroupId(group)
                        .setIncludeClassic(true)
                        .build();
                await().ignoreExceptions()
                        .untilAsserted(() -> assertThat(
                                        follower.admin().groupLag(request).getPartitionsList())
                                .hasSize(2)
                                .allMatch(PartitionLag::hasUsualWaitMillis));
                await().until(() -> answer(follower, group).equals("ok\n"));
            }
            assertThat(recipe(follower, "probed")).isZero();

            stalls.set(true);

            await().until(() -> follower.run("groups history repaired").output().contains("stalling-0 is repaired"));
            await().until(() -> recipe(follower, "probed") == 1);
            for (MusterNode node : muster.nodes()) {
                await().until(() -> answer(node, "probed").startsWith("restart: "));
                assertThat(answer(node, "repaired")).doesNotStartWith("restart");
            }
            producer.finish();
            await().until(() -> read.size() == written.get());
            assertThat(read.values()).containsOnly(1);
        }
        follower.pause();
        long startNanos = System.nanoTime();
        assertThat(recipe(follower, "probed")).as("with a hung node").isZero();
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
                .as("the command's own timeout")
                .isGreaterThan(Duration.ofSeconds(2));
        follower.kill();
        assertThat(recipe(follower, "probed")).as("without a node").isZero();
    }

    /** It pauses the partition once. The Java client forgets that when the partition is revoked. */
    private PollLoop member(String group, String protocol, ConcurrentMap<String, Integer> read) {
        AtomicBoolean hasPaused = new AtomicBoolean();
        return PollLoop.start(
                group,
                () -> ClientSettings.at(muster.bootstrap())
                        .inGroup(group, protocol)
                        .fromEarliest()
                        .with("auto.commit.interval.ms", 200)
                        .newConsumer(),
                consumer -> consumer.subscribe(List.of(TOPIC)),
                consumer -> {
                    consumer.poll(Duration.ofMillis(100))
                            .forEach(record -> read.merge(record.value(), 1, Integer::sum));
                    if (stalls.get() && !hasPaused.getAndSet(true)) {
                        consumer.pause(List.of(STALLED));
                    }
                });
    }

    private String answer(MusterNode node, String group) throws Exception {
        return monitoring
                .get(node.id())
                .get("/members/live?host=127.0.0.1&group=" + group)
                .body();
    }

    /** Runs the command of the manual's probe, and returns its exit code. */
    private int recipe(MusterNode node, String group) throws Exception {
        String command = Files.readAllLines(Path.of("..", "docs", "stalls.md")).stream()
                .filter(line -> line.contains("curl"))
                .filter(line -> line.contains("POD_IP"))
                .findFirst()
                .orElseThrow()
                .replace("muster:9190", "127.0.0.1:" + monitoring.get(node.id()).port())
                .replace("group=orders", "group=" + group);
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command);
        shell.environment().put("POD_IP", "127.0.0.1");
        return shell.start().waitFor();
    }

    private static ConditionFactory await() {
        return Awaitility.await()
                .atMost(Duration.ofSeconds(90))
                .pollInterval(Duration.ofMillis(500))
                .pollInSameThread();
    }
}
