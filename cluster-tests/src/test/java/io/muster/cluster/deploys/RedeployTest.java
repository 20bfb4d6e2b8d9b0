package io.muster.cluster.deploys;

import static io.muster.cluster.deploys.Release.EXTENDED;
import static io.muster.cluster.deploys.Release.FIRST;
import static io.muster.cluster.deploys.Release.OTHER_TOPIC_CONFIGS;
import static io.muster.cluster.deploys.Release.SHIFTED;
import static io.muster.cluster.deploys.Release.WITHOUT_REPARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.nodes.MusterCluster;
import java.nio.file.Path;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The other ways to deploy a release, on Kafka 3.9: by stop and start, with static members, and with Kafka Streams 4.1 to 4.3. */
@Tag("full")
@Execution(ExecutionMode.CONCURRENT)
class RedeployTest {
    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.of(KafkaVersion.V3_9));

    private static MusterCluster muster;

    @TempDir
    Path stateDir;

    @BeforeAll
    static void start() {
        muster = MusterCluster.startOne(KAFKA.brokers(), Deployment.SETTINGS);
    }

    @AfterAll
    static void stop() {
        muster.close();
    }

    @Test
    void stopAndStart_withASettingThenAStoreAndBack_goesOnFromTheOldCounts() throws Exception {
        try (Deployment deployment = deployment("redeploy-stop-start")) {
            deployment.begin(FIRST, "a");

            deployment.roll(OTHER_TOPIC_CONFIGS, "a");
            assertThat(deployment.currentVersion()).isZero();
            deployment.roll(EXTENDED, "a");
            deployment.awaitSettled(EXTENDED);
            assertThat(deployment.currentVersion()).isOne();
            deployment.roll(FIRST, "a");

            deployment.await("the group goes back", () -> deployment.currentVersion() == 0);
            deployment.finish(FIRST, 0);
        }
    }

    @Test
    void stopAndStart_withoutARepartitionTopic_countsItsUnreadRecords() throws Exception {
        try (Deployment deployment = deployment("redeploy-unread")) {
            // Given one unread round, and the markers of transactions
            deployment.begin(FIRST, "a");
            deployment.awaitExactCounts();
            deployment.stop("a");
            try (Producer<String, String> writer = deployment.load().beginRepartitionedRound()) {
                writer.commitTransaction();
            }

            String refusal = deployment.startRefused("a", WITHOUT_REPARTITION);
            assertThat(refusal).contains(deployment.topics().repartition(), " " + Load.KEYS + " unread record");

            // When the old release has read them
            deployment.start("a", FIRST);
            deployment.awaitExactCounts();
            deployment.stop("a");
            String afterDraining = deployment.startRefused("a", WITHOUT_REPARTITION);
            assertThat(afterDraining).doesNotContain("unread record");
            deployment.approve(afterDraining);
            deployment.start("a", WITHOUT_REPARTITION);
            deployment.load().resume();

            deployment.finish(WITHOUT_REPARTITION, 1);
        }
    }

    @Test
    void staticMembers_throughASettingAStoreAndShiftedIds_goOnFromTheOldCounts() throws Exception {
        try (Deployment deployment = deployment("redeploy-static")) {
            deployment.useStaticMembers();
            deployment.begin(FIRST, "a", "b");

            deployment.roll(OTHER_TOPIC_CONFIGS, "a");
            deployment.roll(EXTENDED, "a", "b");
            deployment.awaitSettled(EXTENDED);
            deployment.stop("a");
            deployment.approve(deployment.startRefused("a", SHIFTED));
            deployment.start("a", SHIFTED);
            deployment.awaitReady();
            deployment.roll(SHIFTED, "b");

            deployment.finish(SHIFTED, 2);
        }
    }

    @Test
    void olderStreams_withAnAddedStore_rollsPodByPod() throws Exception {
        try (Deployment deployment = deployment("redeploy-older-streams")) {
            deployment.launchWith(Pod.Launcher::withOlderStreams);
            deployment.begin(FIRST, "a", "b", "c");

            deployment.roll(EXTENDED, "a", "b", "c");

            deployment.finish(EXTENDED, 1);
        }
    }

    private Deployment deployment(String id) throws Exception {
        return new Deployment(id, KAFKA.brokers().bootstrap(), new Operator(muster), stateDir);
    }
}
