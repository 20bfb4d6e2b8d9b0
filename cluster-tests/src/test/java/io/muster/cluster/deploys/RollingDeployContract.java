package io.muster.cluster.deploys;

import static io.muster.cluster.deploys.Release.EXTENDED;
import static io.muster.cluster.deploys.Release.FAULTY;
import static io.muster.cluster.deploys.Release.FIRST;
import static io.muster.cluster.deploys.Release.MORE_PARTITIONS;
import static io.muster.cluster.deploys.Release.OTHER_TOPIC_CONFIGS;
import static io.muster.cluster.deploys.Release.RENAMED_STORE;
import static io.muster.cluster.deploys.Release.SECOND_REPARTITION;
import static io.muster.cluster.deploys.Release.SHIFTED;
import static io.muster.cluster.deploys.Release.WITHOUT_REPARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.nodes.MusterCluster;
import java.nio.file.Path;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * An application with state, standbys and {@code exactly_once_v2} gets each kind of new release by a rolling deploy, under load and
 * while Muster's leader is killed. {@link Deployment#finish} checks that the counts are exact and that no partition had two readers.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RollingDeployContract {
    private static final String REFUSED = "StreamsInvalidTopologyEpochException";

    private MusterCluster muster;
    private Operator operator;

    abstract KafkaBrokers brokers();

    /** How the pod of this name runs. */
    Pod.Launcher launcher(String name) {
        return Pod.Launcher.IN_THIS_JVM;
    }

    @BeforeAll
    void start() {
        muster = MusterCluster.start(brokers(), Deployment.SETTINGS);
        operator = new Operator(muster);
    }

    @AfterAll
    void stop() {
        muster.close();
    }

    @Test
    void otherTopicConfigs_areTheSameVersion(@TempDir Path stateDir) throws Exception {
        try (Deployment deployment = begin("topic-configs", stateDir, FIRST, "a", "b")) {
            deployment.rollThroughFailOver(OTHER_TOPIC_CONFIGS, "a");
            deployment.roll(OTHER_TOPIC_CONFIGS, "b");

            deployment.finish(OTHER_TOPIC_CONFIGS, 0);
        }
    }

    @Test
    void compatibleRelease_withAnOldPodThatRestartsInMidRoll_becomesTheNextVersion(@TempDir Path stateDir)
            throws Exception {
        try (Deployment deployment = begin("compatible", stateDir, FIRST, "a", "b", "c")) {
            deployment.roll(EXTENDED, "a");
            deployment.awaitReading("a", deployment.topics().secondInput());

            deployment.roll(FIRST, "c");
            assertThat(deployment.currentVersion()).isOne();

            deployment.rollThroughFailOver(EXTENDED, "b");
            deployment.roll(EXTENDED, "c");
            deployment.finish(EXTENDED, 1);
        }
    }

    @Test
    void canary_thatThrows_leavesItsTasksToTheOldPods(@TempDir Path stateDir) throws Exception {
        try (Deployment deployment = begin("canary-throws", stateDir, FIRST, "a", "b")) {
            deployment.stop("a");
            deployment.start("a", FAULTY);
            assertThat(deployment.awaitFailure("a")).contains(Release.FAULT);
            operator.killLeader();

            deployment.awaitReady();
            deployment.await("the group goes back", () -> deployment.currentVersion() == 0);
            deployment.finish(FIRST, 0);
        }
    }

    @Test
    void canary_thatIsKilled_leavesItsTasksToTheOldPods(@TempDir Path stateDir) throws Exception {
        try (Deployment deployment = begin("canary-killed", stateDir, FIRST, "a", "b")) {
            deployment.launchWith(name -> Pod.Launcher.IN_OWN_JVM);
            deployment.start("canary", EXTENDED);
            deployment.awaitReading("canary", deployment.topics().repartition());
            deployment.awaitReady();

            deployment.kill("canary");
            operator.killLeader();

            deployment.awaitReady();
            deployment.await("the group goes back", () -> deployment.currentVersion() == 0);
            deployment.finish(FIRST, 0);
        }
    }

    @Test
    void shiftedIds_areRefusedUntilApproved(@TempDir Path stateDir) throws Exception {
        try (Deployment deployment = begin("shifted", stateDir, FIRST, "a", "b", "c")) {
            deployment.stop("a");
            String refusal = deployment.startRefused("a", SHIFTED);
            assertThat(refusal).contains(REFUSED);
            deployment.awaitReady();
            assertThat(deployment.currentVersion()).isZero();

            deployment.approve(refusal);
            deployment.start("a", SHIFTED);
            deployment.awaitReading("a", deployment.topics().secondInput());
            deployment.rollThroughFailOver(SHIFTED, "b");
            deployment.roll(SHIFTED, "c");

            deployment.finish(SHIFTED, 1);
        }
    }

    @Test
    void removedRepartitionTopic_onceApproved_isDrainedByTheLastOldPod(@TempDir Path stateDir) throws Exception {
        try (Deployment deployment = begin("drained", stateDir, SECOND_REPARTITION, "a", "b")) {
            String removed = deployment.topics().secondRepartition();
            deployment.stop("a");
            String refusal = deployment.startRefused("a", FIRST);
            assertThat(refusal).contains(REFUSED, removed, "unread record");

            deployment.approve(refusal);
            deployment.start("a", FIRST);
            operator.killLeader();
            deployment.awaitReady();
            deployment.awaitReadingOnly("b", removed);
            deployment.awaitReady();
            deployment.roll(FIRST, "b");

            deployment.finish(FIRST, 1);
        }
    }

    /** The old pods cannot drain this topic beside the new ones, because both would write the store's changelog. */
    @Test
    void removedRepartitionTopic_beforeAStore_isRefusedWithItsUnreadRecords(@TempDir Path stateDir) throws Exception {
        try (Deployment deployment = begin("unread", stateDir, FIRST, "a", "b")) {
            // Given an open transaction, behind which records pile up
            String refusal;
            try (Producer<String, String> writer = deployment.load().beginRepartitionedRound()) {
                refusal = deployment.startRefused("c", WITHOUT_REPARTITION);
                writer.commitTransaction();
            }
            assertThat(refusal)
                    .contains(REFUSED, deployment.topics().repartition())
                    .containsPattern("[1-9]\\d+ unread records");
            deployment.awaitReady();
            deployment.load().takeLongestPause();

            // When the input pauses while the last old pod stops
            deployment.approve(refusal);
            deployment.rollThroughFailOver(WITHOUT_REPARTITION, "a");
            deployment.awaitExactCounts();
            deployment.stop("b");
            deployment.load().resume();
            deployment.start("b", WITHOUT_REPARTITION);

            deployment.finish(WITHOUT_REPARTITION, 1);
        }
    }

    @Test
    void splitSubtopology_onceApproved_movesTheStoreBehindTheNewRepartitionTopic(@TempDir Path stateDir)
            throws Exception {
        try (Deployment deployment = begin("split", stateDir, WITHOUT_REPARTITION, "a", "b")) {
            deployment.stop("a");
            String refusal = deployment.startRefused("a", FIRST);
            assertThat(refusal).contains(REFUSED, "is split");

            deployment.approve(refusal);
            deployment.start("a", FIRST);
            operator.killLeader();
            deployment.awaitReady();
            deployment.roll(FIRST, "b");

            deployment.finish(FIRST, 1);
        }
    }

    @Test
    void renamedStore_onceApproved_startsEmptyAndMissesNoRecord(@TempDir Path stateDir) throws Exception {
        try (Deployment deployment = begin("renamed", stateDir, FIRST, "a", "b")) {
            Release.Topics topics = deployment.topics();
            deployment.stop("a");
            String refusal = deployment.startRefused("a", RENAMED_STORE);
            assertThat(refusal).contains(REFUSED, topics.changelog("counts"), topics.changelog("totals"));

            deployment.approve(refusal);
            deployment.expectStoreToStartEmpty();
            deployment.start("a", RENAMED_STORE);
            operator.killLeader();
            deployment.awaitReady();
            deployment.roll(RENAMED_STORE, "b");

            deployment.finish(RENAMED_STORE, 1);
        }
    }

    @Test
    void impossiblePartitionCount_isRefusedWhileTheOldPodsGoOn(@TempDir Path stateDir) throws Exception {
        try (Deployment deployment = begin("impossible", stateDir, FIRST, "a", "b")) {
            deployment.stop("a");
            operator.killLeader();
            assertThat(deployment.startRefused("a", MORE_PARTITIONS))
                    .contains(REFUSED, deployment.topics().repartition())
                    .doesNotContain("topology approve");

            deployment.finish(FIRST, 0);
        }
    }

    @Test
    void removedStoreAndSource_roll_untilARollbackBarsThem(@TempDir Path stateDir) throws Exception {
        try (Deployment deployment = begin("rollback", stateDir, EXTENDED, "a", "b")) {
            deployment.rollThroughFailOver(FIRST, "a");
            deployment.roll(FIRST, "b");
            assertThat(deployment.currentVersion()).isOne();

            deployment.rollBack();
            assertThat(deployment.currentVersion()).isZero();
            deployment.rollThroughFailOver(EXTENDED, "a");
            deployment.roll(EXTENDED, "b");
            assertThat(deployment.startRefused("c", FIRST)).contains(REFUSED, "rolled it back");

            deployment.finish(EXTENDED, 0);
        }
    }

    private Deployment begin(String name, Path stateDir, Release release, String... pods) throws Exception {
        Deployment deployment = new Deployment(
                getClass().getSimpleName() + "-" + name, brokers().bootstrap(), operator, stateDir);
        try {
            deployment.launchWith(this::launcher);
            deployment.begin(release, pods);
            return deployment;
        } catch (RuntimeException | AssertionError e) {
            deployment.close();
            throw e;
        }
    }
}
