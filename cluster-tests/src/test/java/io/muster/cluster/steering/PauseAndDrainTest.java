package io.muster.cluster.steering;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ConsumingMember;
import io.muster.cluster.kit.CopyApplication;
import io.muster.cluster.kit.CountingInstance;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.nodes.AdminRun;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An operator pauses and drains real consumers and a real application with state, with the commands. */
@Tag("soak")
class PauseAndDrainTest {
    private static final Logger LOG = LoggerFactory.getLogger(PauseAndDrainTest.class);
    private static final int ACCEPTABLE_LAG = 100;
    private static final String CONFIG = """
            coordinator:
              consumer: {heartbeatInterval: 500ms, minHeartbeatInterval: 500ms}
              streams:
                heartbeatInterval: 500ms
                minHeartbeatInterval: 500ms
                initialRebalanceDelay: 0ms
                taskOffsetInterval: 1s
                acceptableRecoveryLag: %d
            """.formatted(ACCEPTABLE_LAG);

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private final ConcurrentMap<String, Integer> seen = new ConcurrentHashMap<>();

    @Test
    void operator_pausesAndDrains_andNoRecordIsLost(@TempDir Path stateDir) throws Exception {
        try (MusterCluster muster = MusterCluster.start(KAFKA.brokers(), CONFIG)) {
            application_movesItsStateWarm_andKeepsItThroughAPause(muster, stateDir);
            consumers_stayPausedThroughTheLossOfTheLeader(muster);
        }
    }

    private static void application_movesItsStateWarm_andKeepsItThroughAPause(MusterCluster muster, Path stateDir)
            throws Exception {
        String brokers = KAFKA.brokers().bootstrap();
        MusterNode asked = muster.follower();
        CountingInstance.Application application = new CountingInstance.Application(
                muster.bootstrap(), "wordcount", "steered-words", "steered-counts", "exactly_once_v2");
        NumberedTopic.create(brokers, application.to(), 2, 1);
        try (NumberedTopic words = new NumberedTopic(brokers, application.from(), 2);
                CountingInstance a = new CountingInstance(application, "a", stateDir);
                CountingInstance b = new CountingInstance(application, "b", stateDir)) {
            await().until(() -> a.active().size() == 1 && b.active().size() == 1);
            words.write(20 * ACCEPTABLE_LAG);
            await().untilAsserted(() -> assertThat(CopyApplication.output(brokers, application.to()))
                    .isEqualTo(words.eachOnce()));
            long restoredBefore = b.mostRestored();

            assertThat(run(asked, 0, "members drain wordcount a --timeout 90")).contains("can be stopped");
            await().until(() -> a.active().isEmpty() && b.active().size() == 2 && b.isRunning());
            assertThat(run(asked, 3, "members drain wordcount --host 127.0.0.1 --timeout 10m"))
                    .contains("No other member");

            run(asked, 0, "groups pause wordcount");
            await().until(() -> b.active().isEmpty());
            words.write(ACCEPTABLE_LAG);
            await().ignoreExceptions().until(() -> b.count("0") != null);
            run(asked, 0, "groups explain wordcount");
            run(asked, 0, "groups resume wordcount");

            await().untilAsserted(() -> assertThat(CopyApplication.output(brokers, application.to()))
                    .isEqualTo(words.eachOnce()));
            assertThat(b.mostRestored()).isLessThanOrEqualTo(restoredBefore + ACCEPTABLE_LAG);
        }
    }

    private void consumers_stayPausedThroughTheLossOfTheLeader(MusterCluster muster) throws Exception {
        MusterNode leader = muster.awaitLeader(muster.nodes());
        MusterNode asked = muster.follower();
        try (NumberedTopic payments = new NumberedTopic(KAFKA.brokers().bootstrap(), "payments", 4);
                ConsumingMember stays = member(muster, "payouts-1");
                ConsumingMember goes = member(muster, "payouts-3")) {
            await().until(() -> stays.partitions() == 2 && goes.partitions() == 2);

            run(asked, 0, "members drain payouts payouts-3 --timeout 60");
            await().until(() -> stays.partitions() == 4 && goes.partitions() == 0);
            run(asked, 0, "members undrain payouts");
            await().until(() -> stays.partitions() == 2 && goes.partitions() == 2);

            run(asked, 0, "groups pause payouts --topic payments --for 30m --note bank --timeout 60");
            payments.write(200);
            leader.kill();
            assertThat(run(asked, 0, "groups constraints payouts")).contains("topic payments", "done", "bank");
            assertThat(run(asked, 0, "groups describe payouts -o json")).contains("\"kind\" : \"PAUSE\"");
            assertThat(seen).isEmpty();

            run(asked, 0, "groups resume payouts --topic payments:0-2");
            await().until(() -> stays.partitions() + goes.partitions() == 3 && !seen.isEmpty());
            assertThat(seen).hasSizeLessThan(200);
            run(asked, 0, "groups resume payouts");

            await().untilAsserted(() -> assertThat(seen).isEqualTo(payments.eachOnce()));
            run(asked, 0, "groups history payouts");
            assertThat(stays.timesLost() + goes.timesLost()).isZero();
        }
    }

    private ConsumingMember member(MusterCluster muster, String clientId) {
        return new ConsumingMember(
                Map.of("bootstrap.servers", muster.bootstrap(), "client.id", clientId), "payouts", "payments", seen);
    }

    private static String run(MusterNode node, int exitCode, String command) {
        AdminRun run = node.run(command);
        LOG.info("muster {}\n{}", command, run.output());
        assertThat(run.exit()).as(run.output()).isEqualTo(exitCode);
        return run.output();
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(90)).pollInSameThread();
    }
}
