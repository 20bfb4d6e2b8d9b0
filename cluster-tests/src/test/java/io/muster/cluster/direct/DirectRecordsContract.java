package io.muster.cluster.direct;

import static io.muster.cluster.direct.DefaultApplications.CONSUMERS;
import static io.muster.cluster.direct.DefaultApplications.GROUPS;
import static io.muster.cluster.direct.DefaultApplications.JAVA;
import static io.muster.cluster.direct.DefaultApplications.LIBRDKAFKA;
import static io.muster.cluster.direct.DefaultApplications.LIMIT;
import static io.muster.cluster.direct.DefaultApplications.STREAMS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.DirectKafka;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.kit.Librdkafka;
import io.muster.cluster.nodes.AdminRun;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Applications at their default settings on the direct listener, with three coordinator brokers, and three nodes behind HAProxy. The
 * applications run on from one test to the next.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class DirectRecordsContract {
    private static final int OTHER_BROKER = 0;
    private static final List<Integer> COORDINATORS = List.of(1, 2, 3);
    private static final String RECORD_BYTES = "muster_gateway_record_bytes_total";
    private static final String MISPLACED = "muster_gateway_direct_misplaced_replicas";

    private final KafkaVersion version;
    private final Map<String, String> refusals;
    private DirectKafka kafka;
    private BalancedNodes nodes;
    private MusterCluster muster;
    private DefaultApplications applications;

    /** @param refusals by group: the error that ends a member which is sent past Muster; the other groups read on */
    DirectRecordsContract(KafkaVersion version, Map<String, String> refusals) {
        this.refusals = refusals;
        this.version = version;
    }

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        Librdkafka.require();
        BalancedNodes.requireHaproxy();
        kafka = DirectKafka.start(KafkaSetup.of(version).brokers(4), COORDINATORS.size());
        nodes = new BalancedNodes(kafka, directory);
        muster = nodes.cluster();
        applications = new DefaultApplications(kafka, kafka.bootstrap(), directory);
        applications.awaitCommitted("the start");
    }

    @AfterAll
    void stop() {
        Assertions.assertAll(
                Stream.of(applications, nodes, kafka).filter(Objects::nonNull).map(each -> each::close));
    }

    @Test
    @Order(1)
    void tools_seeMustersGroups_andEveryPortGivesTheSameAddresses() throws Exception {
        try (Admin atBroker = Admin.create(Map.of("bootstrap.servers", kafka.bootstrap()));
                RawKafka broker = new RawKafka(kafka.boundPort());
                RawKafka gateway = new RawKafka(kafka.musterPort())) {
            assertThat(atBroker.listGroups().all().get())
                    .map(group -> group.groupId() + " " + group.type().orElseThrow())
                    .containsOnlyOnce("java Consumer", "librdkafka Consumer", "classic Classic", "streams Streams");
            assertThat(atBroker.describeStreamsGroups(List.of(STREAMS))
                            .all()
                            .get()
                            .get(STREAMS)
                            .members())
                    .hasSize(1);
            assertThat(addressesAt(gateway)).containsExactlyInAnyOrderElementsOf(addressesAt(broker));
        }
        assertThat(nodes.sum(RECORD_BYTES, OTHER_BROKER)).isZero();
    }

    private static List<String> addressesAt(RawKafka port) {
        FindCoordinatorRequestData groups = new FindCoordinatorRequestData().setCoordinatorKeys(GROUPS);
        return Stream.<Collection<?>>of(
                        port.call(ApiKeys.METADATA, 12, new MetadataRequestData(), MetadataResponseData.class)
                                .brokers(),
                        port.call(
                                        ApiKeys.DESCRIBE_CLUSTER,
                                        0,
                                        new DescribeClusterRequestData(),
                                        DescribeClusterResponseData.class)
                                .brokers(),
                        port.call(ApiKeys.FIND_COORDINATOR, 4, groups, FindCoordinatorResponseData.class)
                                .coordinators())
                .flatMap(each -> each.stream().map(Object::toString))
                .toList();
    }

    @Test
    @Order(2)
    void killedLeader_costsNoSession() throws Exception {
        MusterNode leader = muster.awaitLeader(muster.nodes());
        leader.kill();
        applications.awaitCommitted("a killed leader");
        leader.restart();

        assertUndisturbed(CONSUMERS);
    }

    @Test
    @Order(3)
    @Tag("soak")
    void hungNodes_costNoSession() throws Exception {
        for (MusterNode node : muster.nodes()) {
            readFor(Duration.ofSeconds(10));
            node.pause();
            applications.awaitCommitted("a hung node");
            node.resume();
        }

        assertUndisturbed(CONSUMERS);
    }

    @Test
    @Order(4)
    void restartedCoordinatorBroker_endsItsConnections_andCostsNoSession() throws Exception {
        int broker = COORDINATORS.get(0);
        reassign(COORDINATORS);
        try (RawKafka idle = new RawKafka(kafka.musterPort()).waitAtMost(Duration.ofSeconds(30))) {
            idle.call(ApiKeys.METADATA, 12, new MetadataRequestData(), MetadataResponseData.class);
            kafka.brokers().stop(broker);
            assertThatThrownBy(() -> idle.receive(ApiKeys.METADATA, 12))
                    .cause()
                    .isInstanceOfAny(EOFException.class, SocketException.class);
        }
        applications.awaitCommitted("a stopped coordinator broker");
        kafka.brokers().restart(broker);
        reassign(COORDINATORS);
        applications.awaitCommitted("its return");

        assertUndisturbed(CONSUMERS);
    }

    @Test
    @Order(5)
    void runningGroups_rollToTheOrdinaryPorts_andBack() throws Exception {
        applications.rollTo(muster.bootstrap());
        applications.awaitCommitted("a roll to the ordinary ports");
        applications.rollTo(kafka.bootstrap());
        applications.awaitCommitted("a roll to the direct listener");
        double passed = nodes.sum(RECORD_BYTES, OTHER_BROKER);
        readFor(Duration.ofSeconds(1));

        assertThat(nodes.sum(RECORD_BYTES, OTHER_BROKER)).isPositive().isEqualTo(passed);
        applications.assertUndisturbed(CONSUMERS);
    }

    @Test
    @Order(6)
    void aSessionTimeoutWithoutAnyNode_consumersKeepReading() throws Exception {
        readWithoutAnyNode(Duration.ofSeconds(45));
    }

    @Test
    @Order(7)
    @Tag("soak")
    void twoMinutesWithoutAnyNode_consumersKeepReading() throws Exception {
        readWithoutAnyNode(Duration.ofMinutes(2));
    }

    /** The brokers end the classic member's session, so it reads those records again. */
    private void readWithoutAnyNode(Duration time) throws IOException {
        muster.nodes().forEach(MusterNode::kill);
        readFor(time);
        muster.launchAll();
        if (time.toMinutes() >= 2) { // twice max.block.ms
            applications.restartStreamsIfItsCommitTimedOut();
        }
        applications.awaitCommitted(time + " without a node");

        assertUndisturbed(List.of(JAVA, LIBRDKAFKA));
    }

    @Test
    @Order(8)
    @Tag("soak")
    void aMinuteWithoutAnyCoordinatorBroker_costsNoSession() throws Exception {
        Runnable outage = () -> COORDINATORS.forEach(kafka.brokers()::stop);
        if (version == KafkaVersion.V4_4) {
            // It leaves a transaction's offsets pending for good if they lose their last leader, also without Muster.
            applications.restartStreamsAround(outage);
        } else {
            outage.run();
        }
        readFor(Duration.ofMinutes(1));
        COORDINATORS.forEach(kafka.brokers()::restart);
        applications.awaitQueuedCommitsOfLibrdkafka();
        applications.awaitCommitted("a minute without a coordinator broker");

        assertUndisturbed(List.of(JAVA, LIBRDKAFKA));
    }

    @Test
    @Order(9)
    void misplacedReplica_isNamedBeforeItLeads_andAsLeaderTakesNoOffsetBack() throws Exception {
        reassign(List.of(1, 2, OTHER_BROKER));
        awaitDoctor("broker 0 does not advertise Muster", "[0, 1, 2, 3]", "leads none yet");
        await().atMost(LIMIT).until(() -> nodes.sum(MISPLACED, OTHER_BROKER) == 3 * DirectKafka.OFFSETS_PARTITIONS);

        reassign(List.of(OTHER_BROKER, 1, 2));
        awaitDoctor("leads [0, 1, 2, 3]");
        refusals.forEach((group, error) -> await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(applications.failures(group))
                        .first()
                        .asString()
                        .contains(error)));
        for (String group : GROUPS) {
            assertThat(applications.committed(group)).isPositive();
        }

        reassign(COORDINATORS);
        await().atMost(LIMIT).until(() -> nodes.sum(MISPLACED, OTHER_BROKER) == 0);
        refusals.keySet().forEach(applications::restart);
        applications.awaitCommitted("a misplaced leader");
    }

    private void assertUndisturbed(List<String> groups) throws IOException {
        applications.assertUndisturbed(groups);
        assertThat(nodes.sum(RECORD_BYTES, OTHER_BROKER)).isZero();
    }

    private void readFor(Duration time) {
        await().during(time)
                .atMost(time.plus(LIMIT))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(applications::awaitRead);
    }

    private void awaitDoctor(String... words) {
        await().atMost(LIMIT).untilAsserted(() -> {
            AdminRun doctor = muster.nodes().get(0).run("doctor");
            assertThat(doctor.output()).contains(words);
            assertThat(doctor.exit()).isEqualTo(3);
        });
    }

    /** Gives all partitions of the offsets these replicas, of which the first leads. */
    private void reassign(List<Integer> replicas) throws Exception {
        try (Admin admin = kafka.brokers().admin()) {
            admin.alterPartitionReassignments(IntStream.range(0, DirectKafka.OFFSETS_PARTITIONS)
                            .boxed()
                            .collect(Collectors.toMap(
                                    each -> new TopicPartition(DirectKafka.OFFSETS, each),
                                    each -> Optional.of(new NewPartitionReassignment(replicas)))))
                    .all()
                    .get();
            await().atMost(LIMIT).pollInterval(Duration.ofMillis(500)).until(() -> {
                kafka.brokers().electPreferredLeaders();
                return offsets(admin).stream()
                        .allMatch(each -> each.replicas().size() == replicas.size()
                                && each.leader() != null
                                && each.leader().id() == replicas.get(0));
            });
        }
    }

    private static List<TopicPartitionInfo> offsets(Admin admin) throws Exception {
        return admin.describeTopics(List.of(DirectKafka.OFFSETS))
                .allTopicNames()
                .get()
                .get(DirectKafka.OFFSETS)
                .partitions();
    }
}
