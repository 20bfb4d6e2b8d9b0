package io.muster.cluster.migration;

import io.muster.cluster.clients.NumberedTopic;
import io.muster.cluster.clients.OtherClient;
import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.migration.MigratingGroup.Protocols;
import io.muster.cluster.nodes.MusterCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The same groups migrate on Kafka 4.4 and through Muster, with the default settings of clients and brokers. Each side runs once undisturbed,
 * and once with a kill of the process that coordinates the groups. The longest pauses of a partition are logged.
 */
@Tag("soak")
class MigrationBesideKafkaTest {
    private static final Logger LOG = LoggerFactory.getLogger(MigrationBesideKafkaTest.class);
    private static final String TOPIC = "migrated";

    /** With one broker, a client knows only one gateway, and older clients never ask another. */
    private static final int BROKERS = 3;

    /** On Kafka itself, this broker coordinates all groups. It is no controller, and has none of the records. */
    private static final int COORDINATOR = 2;

    /** The script of this client cannot leave its group. */
    private static final List<OtherClient> OTHERS = OtherClient.installed().stream()
            .filter(client -> !client.name().equals("platformatic"))
            .toList();

    /** Both kinds of run, unless {@code -Dsoak.kill} names one. */
    static Stream<Boolean> kills() {
        return Stream.of(System.getProperty("soak.kill", "false,true").split(","))
                .map(Boolean::valueOf);
    }

    @ParameterizedTest
    @MethodSource("kills")
    void groups_onKafkaItself_loseNothing(boolean kill) throws Exception {
        try (KafkaBrokers brokers =
                start(KafkaSetup.of(KafkaVersion.V4_4).property("offsets.topic.num.partitions", "1"))) {
            keepRecordsAndGroupsApart(brokers);
            migrate(brokers, brokers.bootstrap(), "Kafka 4.4", kill ? () -> brokers.kill(COORDINATOR) : null);
        }
    }

    @ParameterizedTest
    @MethodSource("kills")
    void groups_throughMusterOnKafka44_loseNothing(boolean kill) throws Exception {
        migrateThroughMuster(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4), kill);
    }

    @ParameterizedTest
    @MethodSource("kills")
    void groups_throughMusterOnKafka39_loseNothing(boolean kill) throws Exception {
        migrateThroughMuster(KafkaSetup.of(KafkaVersion.V3_9), kill);
    }

    private static void migrateThroughMuster(KafkaSetup setup, boolean kill) throws Exception {
        try (KafkaBrokers brokers = start(setup);
                MusterCluster muster = MusterCluster.start(brokers, "")) {
            NumberedTopic.create(brokers.bootstrap(), TOPIC, SteadyWriter.PARTITIONS, 1);
            Runnable killLeader = () -> muster.awaitLeader(muster.nodes()).kill();
            migrate(brokers, muster.bootstrap(), "Muster on " + setup.version(), kill ? killLeader : null);
        }
    }

    private static KafkaBrokers start(KafkaSetup setup) {
        return KafkaBrokers.start(setup.brokers(BROKERS).property("group.initial.rebalance.delay.ms", "3000"));
    }

    private static void keepRecordsAndGroupsApart(KafkaBrokers brokers) throws Exception {
        Map<Integer, List<Integer>> records = IntStream.range(0, SteadyWriter.PARTITIONS)
                .boxed()
                .collect(Collectors.toMap(partition -> partition, partition -> List.of(partition % COORDINATOR)));
        NewTopic offsets = new NewTopic(Topic.GROUP_METADATA_TOPIC_NAME, Map.of(0, List.of(COORDINATOR, 1, 0)))
                .configs(Map.of("cleanup.policy", "compact"));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, records), offsets))
                    .all()
                    .get();
        }
    }

    /** A process runs the code of its first migration cold. With seven processes on two cores, that alone takes ten seconds. */
    private static void warmUp(KafkaBrokers brokers, String bootstrap) throws Exception {
        try (MigrationRun run = MigrationRun.onNewTopic(brokers, bootstrap, "warm-up", Protocols.ofJava(500))) {
            run.upgrade(() -> {});
            LOG.warn("longest pauses of the first upgrade: {}", run.takeLongestPauses());
            run.downgrade();
        }
    }

    private static void migrate(KafkaBrokers brokers, String bootstrap, String side, @Nullable Runnable kill)
            throws Exception {
        warmUp(brokers, bootstrap);
        String name = side + (kill == null ? ", undisturbed" : ", killed");
        List<Protocols> kinds = new ArrayList<>(Protocols.ofJava(3_000));
        OTHERS.forEach(client -> kinds.add(Protocols.of(client)));
        kinds.removeIf(kind -> !kind.name().matches(System.getProperty("soak.groups", ".*")));
        try (MigrationRun run = new MigrationRun(brokers, bootstrap, TOPIC, kinds)) {
            run.upgrade(Objects.requireNonNullElse(kill, () -> {}));
            LOG.warn("{}: longest pauses of the upgrade: {}", name, run.takeLongestPauses());
            run.downgrade();
            run.assertNothingIsLost();
            LOG.warn("{}: longest pauses of the downgrade: {}", name, run.takeLongestPauses());
            run.groups()
                    .forEach(group -> LOG.warn(
                            "{} read {} records twice", group.id(), group.read().repeated()));
        }
    }
}
