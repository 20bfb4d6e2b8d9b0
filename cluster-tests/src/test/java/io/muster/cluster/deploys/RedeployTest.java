package io.muster.cluster.deploys;

import static io.muster.cluster.deploys.Release.EXTENDED;
import static io.muster.cluster.deploys.Release.FIRST;
import static io.muster.cluster.deploys.Release.OTHER_TOPIC_CONFIGS;
import static io.muster.cluster.deploys.Release.SHIFTED;
import static io.muster.cluster.deploys.Release.WITHOUT_REPARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.deploys.Deploys.Deploy;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.nodes.MusterCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The other ways to deploy a version, on Kafka 3.9: by stop and start, with static members, and with Kafka Streams 4.1 to 4.3. The {@link EverydayChanges} share its cluster. */
@Tag("full")
class RedeployTest {
    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.of(KafkaVersion.V3_9));

    @AutoClose
    private final MusterCluster muster =
            MusterCluster.startOne(KAFKA.brokers(), Deployment.settings(Duration.ofSeconds(1)));

    @TestFactory
    Stream<DynamicTest> deploys(@TempDir Path stateDir) {
        List<Deploy> deploys = new ArrayList<>(List.of(
                new Deploy(
                        "stop-start", RedeployTest::stopAndStart_withASettingThenAStoreAndBack_goesOnFromTheOldCounts),
                new Deploy("unread", RedeployTest::stopAndStart_withoutARepartitionTopic_countsItsUnreadRecords),
                new Deploy(
                        "static", RedeployTest::staticMembers_throughASettingAStoreAndShiftedIds_goOnFromTheOldCounts),
                new Deploy("older", RedeployTest::addedStore_rollsPodByPod).withOlderStreams()));
        deploys.addAll(EverydayChanges.ALL);
        return new Deploys("redeploy", KAFKA.brokers(), muster, stateDir).aFewAtATime(deploys);
    }

    private static void stopAndStart_withASettingThenAStoreAndBack_goesOnFromTheOldCounts(Deployment deployment) {
        deployment.begin(FIRST, "a");
        deployment.awaitDescription(deployment.topics().output());

        deployment.roll(OTHER_TOPIC_CONFIGS, "a");
        deployment.awaitDescription(Release.FILTER);
        assertThat(deployment.currentVersion()).isZero();
        deployment.roll(EXTENDED, "a");
        deployment.awaitSettled(EXTENDED);
        assertThat(deployment.currentVersion()).isOne();
        deployment.rollBack();
        deployment.roll(FIRST, "a");

        deployment.finish(FIRST, 0);
    }

    private static void stopAndStart_withoutARepartitionTopic_countsItsUnreadRecords(Deployment deployment) {
        // Given one unread round, and the markers of transactions
        deployment.begin(FIRST, "a");
        deployment.awaitExactCounts();
        deployment.stop("a");
        try (Producer<String, String> writer = deployment.load().beginRepartitionedRound()) {
            writer.commitTransaction();
        }

        String refusal = deployment.startRefused("a", WITHOUT_REPARTITION);
        assertThat(refusal).contains(deployment.topics().repartition(), " " + Load.KEYS + " unread record");

        // When the old version has read them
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

    private static void staticMembers_throughASettingAStoreAndShiftedIds_goOnFromTheOldCounts(Deployment deployment) {
        deployment.useStaticMembers();
        deployment.begin(FIRST, "a", "b");

        deployment.roll(OTHER_TOPIC_CONFIGS, "a");
        deployment.roll(EXTENDED, "a", "b");
        deployment.stop("a");
        deployment.approve(deployment.startRefused("a", SHIFTED));
        deployment.start("a", SHIFTED);
        deployment.awaitReady();
        deployment.roll(SHIFTED, "b");

        deployment.finish(SHIFTED, 2);
    }

    private static void addedStore_rollsPodByPod(Deployment deployment) {
        deployment.begin(FIRST, "a", "b", "c");

        deployment.roll(EXTENDED, "a", "b", "c");

        deployment.finish(EXTENDED, 1);
    }
}
