package io.muster.cluster.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kit.Workload;
import io.muster.cluster.nodes.AdminRun;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.cluster.nodes.PreviousRelease;
import io.muster.core.message.FeatureLevel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps of docs/upgrade.md for be7ded4, whose data is migrated, while its clients keep running. */
@Tag("soak")
class FirstReleaseUpgradeTest {
    private static final String FIRST_RELEASE = "be7ded4";
    private static final Workload.Names NAMES = Workload.Names.of("migrated");
    private static final int SHARDS = 3;
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @AutoClose
    private final KafkaBrokers brokers = KafkaBrokers.start(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    @Test
    void stoppedCluster_withOneNodeKilled_keepsItsGroups_andItsClientsGoOn(@TempDir Path stateDir) throws Exception {
        PreviousRelease first = PreviousRelease.of(FIRST_RELEASE);
        try (MusterCluster muster = MusterCluster.startSharded(brokers, SHARDS, node -> install(first, node));
                Workload workload = Workload.start(brokers, muster, NAMES, stateDir)) {
            // Given
            MusterNode asked = muster.nodes().get(0);
            KeptGroups.configure(muster.bootstrap(), NAMES);
            KeptGroups before = KeptGroups.read(
                    muster.bootstrap(), arguments -> first.muster(arguments + " --admin " + asked.adminAddress()));
            assertThat(before.groups()).containsOnlyKeys(NAMES.consumers(), NAMES.streams());
            assertThat(muster.nodes()).allSatisfy(node -> assertSucceeds(node.checkConfig()));

            // When
            asked.kill();
            muster.others(asked).forEach(MusterNode::stop);
            workload.write(100);
            for (MusterNode node : muster.nodes()) {
                node.installThisBuild();
                node.editConfig(UnaryOperator.identity());
            }
            muster.launchAll();
            muster.awaitSpreadLeaders();
            await().atMost(LIMIT).untilAsserted(() -> assertSucceeds(asked.run("doctor")));
            workload.awaitProcessed();
            Workload.Groups migrated = workload.groups();
            assertThat(asked.run("cluster raise-level").output()).contains("level " + FeatureLevel.SUPPORTED);
            workload.write(100);

            // Then
            workload.awaitProcessed();
            workload.assertNobodyNoticed(migrated);
            before.assertAllAreIn(KeptGroups.read(
                    muster.bootstrap(), arguments -> asked.run(arguments).output()));
        }
    }

    /** That release knew no secret, and its gateways named only themselves. */
    private static void install(PreviousRelease first, MusterNode node) {
        node.install(first);
        node.editConfig(
                text -> text.replaceAll("(?m)^( +(allowPlaintext|secretFile|advertise|warmUp):.*|raft:)\\R", ""));
    }

    private static void assertSucceeds(AdminRun run) {
        assertThat(run.exit()).as(run.output()).isZero();
    }
}
