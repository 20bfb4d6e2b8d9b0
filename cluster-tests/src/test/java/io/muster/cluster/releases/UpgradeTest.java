package io.muster.cluster.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.backup.BackupReader;
import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kit.ErrorProbe;
import io.muster.cluster.kit.Workload;
import io.muster.cluster.nodes.AdminRun;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.cluster.nodes.PreviousRelease;
import io.muster.core.message.FeatureLevel;
import io.muster.rpc.proto.AdminWire.NodeStatusRequest;
import io.muster.rpc.proto.AdminWire.ShardState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.common.GroupState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps of docs/upgrade.md, from the {@link PreviousRelease} to this build, while clients work. */
@Tag("full")
@Isolated("It builds a release, whose nodes and commands then start without a class archive, and must answer in time.")
class UpgradeTest {
    private static final Logger LOG = LoggerFactory.getLogger(UpgradeTest.class);

    /** From 0.3 on, a release's command takes backups of later clusters too. */
    private static final int FIRST_LEVEL_WITH_LASTING_BACKUP = 8;

    private static final Workload.Names NAMES = Workload.Names.of("upgraded");
    private static final int SHARDS = 3;
    private static final Duration LIMIT = Duration.ofSeconds(90);

    /** Each case has its own, so that no cluster finds the claims of another. */
    @AutoClose
    private final KafkaBrokers brokers = KafkaBrokers.start(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private final List<ErrorProbe> probes = new ArrayList<>();
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();

    private int probesStarted;

    @AfterEach
    void stopTheLoad() {
        writer.shutdownNow();
        probes.forEach(ErrorProbe::close);
    }

    @Test
    void rollingUpgrade_fromTheLastRelease_withARollback_costsNoRebalance(@TempDir Path stateDir) throws Exception {
        upgradeFrom(PreviousRelease.find(), stateDir);
    }

    /** The first is the oldest release that runs beside this build. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"0.2, d3dc0ef7", "0.4.0, 791fb11a", "0.5.0, 49b7a4cd", "0.6.0, e6af3184"})
    @Tag("soak")
    void rollingUpgrade_fromALowerLevel_costsNoRebalance_andTheRaisedLevelRefusesADowngrade(
            String release, String commit, @TempDir Path stateDir) throws Exception {
        LOG.warn("the upgrade from {}", release);
        upgradeFrom(PreviousRelease.of(commit), stateDir);
    }

    private void upgradeFrom(PreviousRelease previous, Path stateDir) throws Exception {
        try (MusterCluster muster = MusterCluster.startSharded(brokers, SHARDS, node -> node.install(previous));
                Workload workload = Workload.start(brokers, muster, NAMES, stateDir)) {
            // Given
            Future<?> writing = writer.scheduleWithFixedDelay(() -> workload.write(5), 0, 500, TimeUnit.MILLISECONDS);
            List<Integer> epochs = awaitStableEpochs(muster);
            MusterNode first = muster.nodes().get(0);
            int oldLevel = levelsOf(first).get(0);
            muster.awaitSpreadLeaders();
            KeptGroups.configure(muster.bootstrap(), NAMES);
            String asOperator = " " + String.join(" ", first.adminOptions());
            KeptGroups before = KeptGroups.read(muster.bootstrap(), words -> previous.muster(words + asOperator));
            assertThat(before.groups()).containsOnlyKeys(NAMES.consumers(), NAMES.streams());
            settle(muster, "before");

            // When
            for (MusterNode node : muster.nodes()) {
                assertLevelIsNotRaised(muster, oldLevel);
                roll(muster, node, MusterNode::installThisBuild);
            }
            roll(muster, first, node -> node.install(previous));
            roll(muster, first, MusterNode::installThisBuild);
            assertThat(first.run("cluster raise-level").output()).contains("level " + FeatureLevel.SUPPORTED);
            settle(muster, "the level is raised");
            if (oldLevel >= FIRST_LEVEL_WITH_LASTING_BACKUP) {
                Path backup = stateDir.resolve("scheduled.backup");
                previous.muster("backup " + backup + asOperator);
                assertThat(BackupReader.check(backup).featureLevel()).isEqualTo(FeatureLevel.SUPPORTED);
            }
            if (oldLevel < FeatureLevel.SUPPORTED) {
                assertDowngradeIsRefused(muster, first, previous);
            }

            // Then
            assertThat(probes).flatMap(ErrorProbe::errors).isEmpty();
            assertThat(writing).isNotDone();
            writer.shutdown();
            await().atMost(LIMIT).until(writer::isTerminated);
            probes.forEach(ErrorProbe::close);
            workload.awaitProcessed();
            workload.assertNobodyNoticed(workload.groups());
            assertThat(awaitStableEpochs(muster)).isEqualTo(epochs);
            before.assertAllAreIn(KeptGroups.read(
                    muster.bootstrap(), words -> first.run(words).output()));
            assertThat(muster.nodes()).flatMap(UpgradeTest::levelsOf).containsOnly(FeatureLevel.SUPPORTED);
            await().atMost(LIMIT)
                    .untilAsserted(
                            () -> assertThat(first.run("doctor --skip-groups").output())
                                    .doesNotContain(" note "));
        }
    }

    private void roll(MusterCluster muster, MusterNode node, Consumer<MusterNode> change) {
        node.stop();
        change.accept(node);
        node.restart();
        settle(muster, node.id() + " is restarted");
    }

    /** Waits until each node leads a shard, and starts a new group at the next gateway. Its probe stays through the next step. */
    private void settle(MusterCluster muster, String step) {
        List<String> ids = muster.nodes().stream().map(MusterNode::id).toList();
        for (MusterNode node : muster.nodes()) {
            await().atMost(LIMIT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> {
                        AdminRun doctor = node.run("doctor");
                        assertThat(doctor.exit())
                                .as("%s:%n%s", step, doctor.output())
                                .isZero();
                        assertThat(shardsOf(node))
                                .extracting(ShardState::getLeaderId)
                                .isEqualTo(ids);
                    });
        }
        probes.forEach(ErrorProbe::awaitCommit);
        probes.forEach(ErrorProbe::leave);
        assertThat(probes).flatMap(ErrorProbe::errors).as(step).isEmpty();
        probes.clear();
        probes.add(new ErrorProbe(muster.nodes(), NAMES.input(), probesStarted++));
        probes.forEach(ErrorProbe::awaitCommit);
        MusterNode asked = muster.nodes().get(0);
        assertThat(asked.run("groups list").output()).contains(NAMES.consumers(), NAMES.streams());
    }

    private static void assertLevelIsNotRaised(MusterCluster muster, int oldLevel) {
        for (MusterNode node : muster.nodes()) {
            AdminRun raise = node.run("cluster raise-level --level " + (oldLevel + 1));
            assertThat(raise.output())
                    .contains("reads no feature level above " + oldLevel)
                    .hasLineCount(1);
            assertThat(levelsOf(node)).containsOnly(oldLevel);
        }
    }

    /** After kill -9, so that the node has had no chance to write its store on the way out. */
    private void assertDowngradeIsRefused(MusterCluster muster, MusterNode node, PreviousRelease previous) {
        node.kill();
        node.install(previous);
        node.launch();

        assertThat(node.awaitExit(LIMIT)).as(node.said()).isEqualTo(1);
        LOG.warn("the downgrade:\n{}", node.said());
        assertThat(node.said().lines().filter(line -> line.startsWith("muster: ")))
                .singleElement()
                .asString()
                .contains("feature level " + FeatureLevel.SUPPORTED);

        node.kill();
        node.installThisBuild();
        node.restart();
        settle(muster, "the downgrade is undone");
    }

    /** Asks over Kafka's protocol, which every release speaks. */
    private static List<Integer> awaitStableEpochs(MusterCluster muster) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", muster.bootstrap()))) {
            return await("stable groups").atMost(LIMIT).until(() -> stableEpochs(admin), epochs -> !epochs.isEmpty());
        }
    }

    private static List<Integer> stableEpochs(Admin admin) throws ExecutionException, InterruptedException {
        ConsumerGroupDescription consumers = admin.describeConsumerGroups(List.of(NAMES.consumers()))
                .all()
                .get()
                .get(NAMES.consumers());
        StreamsGroupDescription streams = admin.describeStreamsGroups(List.of(NAMES.streams()))
                .all()
                .get()
                .get(NAMES.streams());
        return consumers.groupState() == GroupState.STABLE && streams.groupState() == GroupState.STABLE
                ? List.of(consumers.groupEpoch().orElseThrow(), streams.groupEpoch())
                : List.of();
    }

    private static List<Integer> levelsOf(MusterNode node) {
        return shardsOf(node).stream().map(ShardState::getFeatureLevel).toList();
    }

    private static List<ShardState> shardsOf(MusterNode node) {
        return node.admin().nodeStatus(NodeStatusRequest.getDefaultInstance()).getShardsList();
    }
}
