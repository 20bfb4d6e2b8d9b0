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

import io.muster.cluster.deploys.Deploys.Deploy;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;

/**
 * An application with state, standbys and {@code exactly_once_v2} gets each kind of new version by a rolling deploy, under load and
 * while Muster's leader is killed. {@link Deployment#finish} checks that the counts are exact and that no partition had two readers.
 */
final class RollingDeploys {
    /** One wave. The first takes longest until the leader is killed, because its canary has a JVM of its own. */
    static final List<Deploy> MAIN_KINDS = List.of(
            new Deploy("canary-killed", RollingDeploys::canary_thatIsKilled_leavesItsTasksToTheOldPods),
            new Deploy("added", RollingDeploys::addedStoreAndSource_withAnOldPodThatRestarts_areTheNextVersion),
            new Deploy("split", RollingDeploys::splitSubtopology_onceApproved_movesItsStore),
            new Deploy("renamed", RollingDeploys::renamedStore_onceApproved_startsEmptyAndMissesNoRecord));

    static final List<Deploy> OTHER_KINDS = List.of(
            new Deploy("topic-configs", RollingDeploys::otherTopicConfigs_areTheSameVersion),
            new Deploy("removed", RollingDeploys::removedStoreAndSource_onceApproved_roll_untilARollbackBarsThem),
            new Deploy("canary-throws", RollingDeploys::canary_thatThrows_isWithdrawn),
            new Deploy("shifted", RollingDeploys::shiftedIds_costOnlyARestore),
            new Deploy("merged", RollingDeploys::mergedSubtopologies_areRefusedWithTheUnreadRecordsBetweenThem),
            new Deploy("drained", RollingDeploys::removedRepartitionTopic_onceApproved_isDrainedByTheLastOldPod),
            new Deploy("impossible", RollingDeploys::impossiblePartitionCount_isRefusedWhileTheOldPodsGoOn));

    static final List<Deploy> ALL =
            Stream.concat(MAIN_KINDS.stream(), OTHER_KINDS.stream()).toList();

    private static final String REFUSED = "StreamsInvalidTopologyEpochException";

    private RollingDeploys() {}

    private static void otherTopicConfigs_areTheSameVersion(Deployment deployment) {
        deployment.begin(FIRST, "a", "b");

        deployment.rollThroughFailOver(OTHER_TOPIC_CONFIGS, "a");
        deployment.roll(OTHER_TOPIC_CONFIGS, "b");

        deployment.finish(OTHER_TOPIC_CONFIGS, 0);
    }

    private static void addedStoreAndSource_withAnOldPodThatRestarts_areTheNextVersion(Deployment deployment) {
        deployment.begin(FIRST, "a", "b", "c");

        deployment.roll(EXTENDED, "a");
        deployment.awaitReading("a", deployment.topics().secondInput());
        deployment.rollThroughFailOver(FIRST, "c");
        assertThat(deployment.currentVersion()).isOne();
        deployment.roll(EXTENDED, "b", "c");

        deployment.finish(EXTENDED, 1);
    }

    private static void removedStoreAndSource_onceApproved_roll_untilARollbackBarsThem(Deployment deployment) {
        deployment.begin(EXTENDED, "a", "b");

        deployment.approve(deployment.startRefused("c", FIRST));
        deployment.roll(FIRST, "a");
        deployment.rollThroughFailOver(FIRST, "b");
        assertThat(deployment.currentVersion()).isOne();

        deployment.rollBack();
        deployment.roll(EXTENDED, "a", "b");
        assertThat(deployment.startRefused("c", FIRST)).contains(REFUSED, "rolled it back");

        deployment.finish(EXTENDED, 0);
    }

    private static void canary_thatThrows_isWithdrawn(Deployment deployment) {
        deployment.begin(FIRST, "a", "b");
        deployment.shortenSessionTimeout();

        deployment.startThroughFailOver("c", FAULTY);
        assertThat(deployment.awaitFailure("c")).contains(Release.FAULT);
        deployment.awaitReady();
        deployment.awaitCurrentVersion(0);

        deployment.finish(FIRST, 0);
    }

    private static void canary_thatIsKilled_leavesItsTasksToTheOldPods(Deployment deployment) {
        deployment.begin(FIRST, "a", "b");
        deployment.shortenSessionTimeout();
        deployment.launchWith(name -> Pod.Launcher.IN_OWN_JVM);
        deployment.start("canary", EXTENDED);
        deployment.awaitWorking("canary");
        deployment.awaitReady();

        deployment.killWithLeader("canary");
        deployment.awaitReady();
        deployment.rollBack();

        deployment.finish(FIRST, 0);
    }

    private static void shiftedIds_costOnlyARestore(Deployment deployment) {
        deployment.begin(FIRST, "a", "b", "c");

        deployment.stop("a");
        deployment.start("a", SHIFTED);
        deployment.awaitReading("a", deployment.topics().secondInput());
        deployment.awaitWorking("a");
        deployment.rollThroughFailOver(SHIFTED, "b");
        deployment.roll(SHIFTED, "c");

        deployment.finish(SHIFTED, 1);
    }

    private static void splitSubtopology_onceApproved_movesItsStore(Deployment deployment) {
        deployment.begin(WITHOUT_REPARTITION, "a", "b");

        deployment.stop("a");
        String refusal = deployment.startRefused("a", FIRST);
        assertThat(refusal).contains(REFUSED, "is split");

        deployment.approve(refusal);
        deployment.startThroughFailOver("a", FIRST);
        deployment.awaitReady();
        deployment.roll(FIRST, "b");

        deployment.finish(FIRST, 1);
    }

    /** The old pods cannot drain the repartition topic beside the new ones, because both would write the store's changelog. */
    private static void mergedSubtopologies_areRefusedWithTheUnreadRecordsBetweenThem(Deployment deployment) {
        // Given an open transaction, behind which records pile up
        deployment.begin(FIRST, "a", "b");
        String refusal;
        try (Producer<String, String> writer = deployment.load().beginRepartitionedRound()) {
            refusal = deployment.startRefused("c", WITHOUT_REPARTITION);
            writer.commitTransaction();
        }
        assertThat(refusal)
                .contains(REFUSED, "are merged", deployment.topics().repartition())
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

    private static void removedRepartitionTopic_onceApproved_isDrainedByTheLastOldPod(Deployment deployment) {
        deployment.begin(SECOND_REPARTITION, "a", "b");
        String removed = deployment.topics().secondRepartition();

        deployment.stop("a");
        String refusal = deployment.startRefused("a", FIRST);
        assertThat(refusal).contains(REFUSED, removed, "unread record");

        deployment.approve(refusal);
        deployment.startThroughFailOver("a", FIRST);
        deployment.awaitReadingAll("a", deployment.topics().repartition());
        deployment.awaitReadingAll("b", removed);
        deployment.awaitReady();
        deployment.roll(FIRST, "b");

        deployment.finish(FIRST, 1);
    }

    private static void renamedStore_onceApproved_startsEmptyAndMissesNoRecord(Deployment deployment) {
        deployment.begin(FIRST, "a", "b");
        Release.Topics topics = deployment.topics();

        deployment.stop("a");
        String refusal = deployment.startRefused("a", RENAMED_STORE);
        assertThat(refusal).contains(REFUSED, topics.changelog("counts"), topics.changelog("totals"));

        deployment.approve(refusal);
        deployment.expectStoreToStartEmpty();
        deployment.startThroughFailOver("a", RENAMED_STORE);
        deployment.awaitWorking("a");
        deployment.awaitReady();
        deployment.roll(RENAMED_STORE, "b");

        deployment.finish(RENAMED_STORE, 1);
    }

    private static void impossiblePartitionCount_isRefusedWhileTheOldPodsGoOn(Deployment deployment) {
        deployment.begin(FIRST, "a", "b");

        deployment.startThroughFailOver("c", MORE_PARTITIONS);
        assertThat(deployment.awaitFailure("c"))
                .contains(REFUSED, deployment.topics().repartition())
                .doesNotContain("topology approve");

        deployment.finish(FIRST, 0);
    }
}
