package io.muster.cluster.migration;

import io.muster.cluster.clients.OtherClient;
import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.migration.MigratingGroup.Protocols;
import io.muster.cluster.nodes.MusterCluster;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The same groups migrate on Kafka 4.4 and through Muster, with the default settings of clients and brokers. Muster also loses a node. The
 * longest pauses of a partition are logged side by side.
 */
@Tag("soak")
class MigrationBesideKafkaTest {
    private static final Logger LOG = LoggerFactory.getLogger(MigrationBesideKafkaTest.class);
    private static final String DELAY = "group.initial.rebalance.delay.ms";
    private static final String DELAY_MILLIS = System.getProperty("soak.initialDelay", "3000");

    /** With one broker, a client knows only one gateway, and older clients never ask another. */
    private static final int BROKERS = 3;

    /** The script of this client cannot leave its group. */
    private static final List<OtherClient> OTHERS = OtherClient.installed().stream()
            .filter(client -> !client.name().equals("platformatic"))
            .toList();

    @Test
    void groups_onKafkaItself_loseNothing() throws Exception {
        try (KafkaBrokers brokers = KafkaBrokers.start(
                KafkaSetup.of(KafkaVersion.V4_4).brokers(BROKERS).property(DELAY, DELAY_MILLIS))) {
            migrate(brokers, brokers.bootstrap(), "kafka", () -> {});
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"V4_4", "V3_9"})
    void groups_throughMuster_loseNothing_thoughANodeIsKilled(KafkaVersion version) throws Exception {
        KafkaSetup setup =
                version == KafkaVersion.V4_4 ? KafkaSetup.withoutModernGroups(version) : KafkaSetup.of(version);
        try (KafkaBrokers brokers = KafkaBrokers.start(setup.brokers(BROKERS).property(DELAY, DELAY_MILLIS));
                MusterCluster muster = MusterCluster.start(brokers, "")) {
            migrate(
                    brokers,
                    muster.bootstrap(),
                    "muster-" + version,
                    () -> muster.awaitLeader(muster.nodes()).kill());
        }
    }

    private static void migrate(KafkaBrokers brokers, String bootstrap, String name, Runnable midway) throws Exception {
        List<Protocols> kinds = new ArrayList<>(Protocols.ofJava(3_000));
        OTHERS.forEach(client -> kinds.add(Protocols.of(client)));
        try (MigrationRun run = new MigrationRun(brokers, bootstrap, name, kinds)) {
            if (bootstrap.equals(brokers.bootstrap())) {
                run.groups().forEach(MigratingGroup::letCommitsFail);
            }
            run.upgrade(midway);
            LOG.warn("longest pauses of the upgrade: {}", run.takeLongestPauses());
            run.downgrade();
            run.assertNothingIsLost();
            LOG.warn("longest pauses of the downgrade: {}", run.takeLongestPauses());
            run.groups()
                    .forEach(group -> LOG.warn(
                            "{} read {} records twice", group.id(), group.read().repeated()));
        }
    }
}
