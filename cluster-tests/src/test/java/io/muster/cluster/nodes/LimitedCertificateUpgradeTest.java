package io.muster.cluster.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import java.time.Duration;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A certificate that is limited to groups, in a cluster whose leader does not know such limits. */
@Tag("soak")
@Isolated("It builds a release, whose nodes then start without a class archive.")
class LimitedCertificateUpgradeTest {
    private static final String RELEASE_0_4_0 = "791fb11a";
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @Test
    void oldNode_refusesIt_andANewOneLimitsWhatTheOldLeaderAnswers() throws Exception {
        PreviousRelease previous = PreviousRelease.find(RELEASE_0_4_0);
        try (KafkaBrokers brokers = KafkaBrokers.start(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4))) {
            MusterLayout layout = MusterLayout.of(
                            3, brokers, MusterCluster.HOUR_LONG_SESSIONS, IntUnaryOperator.identity())
                    .withTls();
            try (MusterCluster muster = MusterCluster.start(layout, brokers, node -> node.install(previous))) {
                // Given
                MusterNode upgraded = muster.follower();
                upgraded.stop();
                upgraded.installThisBuild();
                upgraded.restart();
                MusterNode old = muster.others(upgraded).get(0);
                muster.transferLeadership(old);
                List.of("orders", "orders-foreign", "billing-1").forEach(group -> Team.join(group, old));
                Team team =
                        Team.issue(layout, "--operator", "team", List.of("--group=orders", "--group-prefix=billing-"));
                String both = old.adminAddress() + "," + upgraded.adminAddress();

                // When and then
                for (String command : List.of("groups list", "groups freeze orders", "cluster snapshot")) {
                    AdminRun run = team.run(old.adminAddress(), command);
                    assertThat(run.output()).contains("refuses certificates limited to groups; finish the upgrade");
                    assertThat(run.exit()).isOne();
                }
                assertThat(team.run(old.raftAddress(), "groups list").exit()).isOne();
                await().atMost(LIMIT)
                        .untilAsserted(
                                () -> assertThat(team.run(both, "groups list").output())
                                        .contains("orders", "billing-1")
                                        .doesNotContain("foreign"));
                assertThat(team.run(both, "groups freeze orders").output()).contains("is frozen");
                assertThat(team.run(both, "groups freeze orders-foreign").output())
                        .contains("is not allowed for this group");
                assertThat(muster.awaitLeader(muster.nodes())).isSameAs(old);
            }
        }
    }
}
