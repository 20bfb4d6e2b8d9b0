package io.muster.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.GroupsOfBrokers;
import io.muster.cluster.kit.Librdkafka;
import io.muster.cluster.kit.Librdkafka.Kind;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.cluster.nodes.OneClusterAtATime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * librdkafka loses the gateway of its coordinators. Its only partition is behind another gateway, so nothing else makes it refresh its
 * Metadata.
 */
@Tag("full")
@ResourceLock(SharedKafka.THREE_BROKERS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@OneClusterAtATime
class LostGatewayTest {
    private static final Logger LOG = LoggerFactory.getLogger(LostGatewayTest.class);
    private static final int COORDINATOR = 0;
    private static final int LEADER = 1;
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Commits that were under way at the fault are reported within this time. */
    private static final Duration UNDER_WAY = Duration.ofMillis(500);

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.threeWithoutModernGroups(KafkaVersion.V4_4));

    private static MusterCluster muster;

    private final List<Librdkafka> clients = new ArrayList<>();

    @BeforeAll
    static void start() {
        Librdkafka.require();
        muster = MusterCluster.start(KAFKA.brokers(), "");
    }

    @AfterAll
    static void stop() {
        if (muster != null) {
            muster.close();
        }
    }

    @AfterEach
    void stopClients() {
        clients.forEach(Librdkafka::close);
    }

    /** With the default, librdkafka waits out its session and its transaction, as it does for a hung broker. */
    @Order(1)
    @Test
    void hungGateway_isLeftAfterTheSocketTimeout() throws Exception {
        MusterNode lost = coordinatorsGateway();
        try {
            commitThrough("lost-hung", lost, MusterNode::pause, "socket.timeout.ms=5000");
        } finally {
            lost.resume();
        }
    }

    @Order(2)
    @Test
    void killedGateway_isLeft_andAPollingToolKeepsWorking() throws Exception {
        commitThrough("lost-killed", coordinatorsGateway(), MusterNode::kill);

        // A tool that polls must not be taken for a stuck client.
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", muster.bootstrap()))) {
            await().during(Duration.ofSeconds(2))
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertThat(admin.listConsumerGroupOffsets(
                                            clients.get(0).name())
                                    .partitionsToOffsetAndMetadata()
                                    .get())
                            .hasSize(1));
        }
    }

    private void commitThrough(String name, MusterNode lost, Consumer<MusterNode> fault, String... settings)
            throws ExecutionException, InterruptedException {
        // Given
        long startNanos = System.nanoTime();
        startClients(name, settings);
        clients.forEach(client -> client.await(Kind.COMMITTED, startNanos, LIMIT));

        // When
        fault.accept(lost);
        long faultNanos = System.nanoTime();

        // Then
        for (Librdkafka client : clients) {
            long commitNanos = client.await(Kind.COMMITTED, faultNanos + UNDER_WAY.toNanos(), LIMIT)
                    .nanoTime();
            LOG.warn("{} committed after {} ms", client.name(), (commitNanos - faultNanos) / 1_000_000);
        }
        long recoveredNanos = System.nanoTime();
        for (Librdkafka client : clients) {
            client.await(Kind.COMMITTED, recoveredNanos, LIMIT);
            assertThat(client.events(Kind.LOST, Kind.REVOKED, Kind.ABORTED, Kind.ERROR))
                    .as("what befell %s", client.name())
                    .isEmpty();
        }
    }

    /** The consumers read what the producers write. The clients have a name that says nothing of librdkafka. */
    private void startClients(String topic, String... more) throws ExecutionException, InterruptedException {
        try (Admin admin =
                Admin.create(Map.of("bootstrap.servers", KAFKA.brokers().bootstrap()))) {
            admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(LEADER)))))
                    .all()
                    .get();
        }
        String[] settings = Stream.concat(
                        Stream.of("client.software.name=renamed", "client.software.version=1"), Stream.of(more))
                .toArray(String[]::new);
        GroupsOfBrokers groups = new GroupsOfBrokers(KAFKA.brokers());
        for (String protocol : List.of("consumer", "classic")) {
            String group = groups.groupOf(COORDINATOR, topic + "-" + protocol + "-");
            clients.add(Librdkafka.consumer(muster.bootstrap(), group, protocol, topic, settings));
        }
        GroupsOfBrokers transactions = new GroupsOfBrokers(KAFKA.brokers(), CoordinatorType.TRANSACTION);
        for (String producer : List.of("a", "b", "c")) {
            String id = transactions.groupOf(COORDINATOR, topic + "-producer-" + producer);
            clients.add(Librdkafka.transactionalProducer(muster.bootstrap(), id, topic, settings));
        }
    }

    private static MusterNode coordinatorsGateway() {
        int port = GatewayFaultsTest.awaitSpread(muster.nodes()).get(COORDINATOR);
        return muster.nodes().stream()
                .filter(node -> node.gatewayPort() + COORDINATOR == port)
                .findFirst()
                .orElseThrow();
    }
}
