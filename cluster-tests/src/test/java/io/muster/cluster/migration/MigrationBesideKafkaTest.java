package io.muster.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.kit.OtherClient;
import io.muster.cluster.migration.MigratingGroup.Protocols;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The same groups migrate on Kafka 4.4 and through Muster, with the default settings of clients and brokers. They do so once undisturbed,
 * and once with a kill of the process that coordinates them. The longest pauses of a partition are logged.
 */
@Tag("soak")
class MigrationBesideKafkaTest {
    private static final Logger LOG = LoggerFactory.getLogger(MigrationBesideKafkaTest.class);

    /** With one broker, a client knows only one gateway, and older clients never ask another. */
    private static final int BROKERS = 3;

    /** This broker has the offsets of all groups. It is no controller, and has none of the records. */
    private static final int COORDINATOR = 2;

    /** Platformatic cannot resume at its commits in a group with both protocols, on Kafka either. {@link OtherClientsTest} migrates it. */
    private static final List<Protocols> OTHERS = OtherClient.installed().stream()
            .filter(client -> !client.modern() && client.resumesAtCommit())
            .map(Protocols::of)
            .toList();

    @Test
    void groups_onKafkaItself_loseNothing() throws Exception {
        try (KafkaBrokers brokers = start(KafkaSetup.of(KafkaVersion.V4_4))) {
            new Side("Kafka 4.4", brokers, brokers.bootstrap()).migrate(() -> brokers.kill(COORDINATOR), () -> {
                brokers.restart(COORDINATOR);
                awaitCoordinator(brokers);
            });
        }
    }

    @Test
    void groups_throughMusterOnKafka44_loseNothing() throws Exception {
        migrateThroughMuster(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));
    }

    @Test
    void groups_throughMusterOnKafka39_loseNothing() throws Exception {
        migrateThroughMuster(KafkaSetup.of(KafkaVersion.V3_9));
    }

    private static void migrateThroughMuster(KafkaSetup setup) throws Exception {
        try (KafkaBrokers brokers = start(setup);
                MusterCluster muster = MusterCluster.start(brokers, "")) {
            new Side("Muster on " + setup.version(), brokers, muster.bootstrap())
                    .migrate(
                            () -> killLeaderAndCoordinatorsGateway(muster),
                            () -> muster.nodes().stream()
                                    .filter(node -> !node.isAlive())
                                    .forEach(MusterNode::restart));
        }
    }

    /** This is the worst case: one node leads, and has the members' connections to their coordinator. */
    private static void killLeaderAndCoordinatorsGateway(MusterCluster muster) {
        int port;
        try (RawKafka gateway = new RawKafka(muster.nodes().get(0).gatewayPort())) {
            port = gateway.call(
                            ApiKeys.FIND_COORDINATOR,
                            3,
                            new FindCoordinatorRequestData().setKey("any"),
                            FindCoordinatorResponseData.class)
                    .port();
        }
        MusterNode victim = muster.nodes().stream()
                .filter(node -> muster.gatewayPorts(node).contains(port))
                .findFirst()
                .orElseThrow();
        if (muster.awaitLeader(muster.nodes()) != victim) {
            muster.transferLeadership(victim);
        }
        assertThat(muster.awaitLeader(muster.nodes())).isSameAs(victim);
        victim.kill();
    }

    private static KafkaBrokers start(KafkaSetup setup) {
        return KafkaBrokers.start(setup.brokers(BROKERS)
                .property("group.initial.rebalance.delay.ms", "3000")
                .property("offsets.topic.num.partitions", "1"));
    }

    private static void awaitCoordinator(KafkaBrokers brokers) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers.bootstrap()))) {
            await("the restarted broker coordinates again")
                    .atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() -> {
                        brokers.electPreferredLeaders();
                        TopicDescription offsets = admin.describeTopics(List.of(Topic.GROUP_METADATA_TOPIC_NAME))
                                .allTopicNames()
                                .get()
                                .get(Topic.GROUP_METADATA_TOPIC_NAME);
                        return offsets.partitions().get(0).leader().id() == COORDINATOR;
                    });
        }
    }

    /** @param bootstrap where the members connect */
    private record Side(String name, KafkaBrokers brokers, String bootstrap) {
        /** A process runs its first migration with cold code, so that one is logged apart. More than three groups would lack CPU. */
        void migrate(Runnable kill, Runnable restart) throws Exception {
            create(new NewTopic(Topic.GROUP_METADATA_TOPIC_NAME, Map.of(0, List.of(COORDINATOR, 1, 0)))
                    .configs(Map.of("cleanup.policy", "compact")));
            run("cold-java", Protocols.ofJava(3_000), () -> {});
            run("undisturbed-java", Protocols.ofJava(3_000), () -> {});
            if (!OTHERS.isEmpty()) {
                run("undisturbed-others", OTHERS, () -> {});
                run("killed-others", OTHERS, kill);
                restart.run();
            }
            run("killed-java", Protocols.ofJava(3_000), kill);
        }

        private void run(String topic, List<Protocols> kinds, Runnable midway) throws Exception {
            create(new NewTopic(
                    topic,
                    IntStream.range(0, MigrationRun.PARTITIONS)
                            .boxed()
                            .collect(Collectors.toMap(
                                    partition -> partition, partition -> List.of(partition % COORDINATOR)))));
            try (MigrationRun run = new MigrationRun(brokers, bootstrap, topic, kinds)) {
                run.upgrade(() -> {
                    midway.run();
                    if (kinds.equals(OTHERS)) {
                        // KafkaJS 2.2.4 spins for ever if it is closed while it adapts to another set of brokers.
                        MigratingGroup.inEach(run.groups(), MigratingGroup::awaitShared);
                    }
                });
                LOG.warn("{}: longest pauses of the upgrade: {}", name, run.takeLongestPauses());
                run.downgrade();
                run.assertNothingIsLost();
                LOG.warn("{}: longest pauses of the downgrade: {}", name, run.takeLongestPauses());
                run.groups()
                        .forEach(group -> LOG.warn(
                                "{} read {} records twice",
                                group.id(),
                                group.read().repeated()));
            }
        }

        private void create(NewTopic topic) throws Exception {
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers.bootstrap()))) {
                admin.createTopics(List.of(topic)).all().get();
            }
        }
    }
}
