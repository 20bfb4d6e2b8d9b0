package io.muster.cluster.steering;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.Librdkafka;
import io.muster.cluster.kit.Librdkafka.Kind;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.kit.PollLoop;
import io.muster.cluster.kit.SteadyProducer;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.rpc.proto.AdminWire.Finding;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.GroupExplanation;
import io.muster.rpc.proto.AdminWire.GroupLoad;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.rpc.proto.AdminWire.Rebalance;
import io.muster.testing.SideBySide;
import io.muster.testing.SideBySide.Scene;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Real consumers with automatic commits get the advice, and then the moves. Each group reads the topic of its own name. */
@Tag("full")
class AssignmentByLoadTest {
    private static final Logger LOG = LoggerFactory.getLogger(AssignmentByLoadTest.class);
    private static final int PARTITIONS = 12;
    private static final String CONFIG = """
    coordinator:
      consumer: {heartbeatInterval: 1s, minHeartbeatInterval: 1s}
    health: {interval: 1s}
    """;

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private static MusterCluster muster;

    @BeforeAll
    static void startMuster() throws Exception {
        muster = MusterCluster.startOne(KAFKA.brokers(), CONFIG);
    }

    @AfterAll
    static void stopMuster() {
        muster.close();
    }

    @TestFactory
    Stream<DynamicTest> scenes() {
        return SideBySide.scenesOf(this);
    }

    /** The slow member gets 80 records a second, and handles 50. */
    @Scene
    @SuppressWarnings("try") // the members only have to run
    void javaGroup_withASlowMember_isAdvised_andThenRelieved() throws Exception {
        String group = "load-java";
        NumberedTopic.create(KAFKA.brokers().bootstrap(), group, PARTITIONS, 1);
        Queue<String> read = new ConcurrentLinkedQueue<>();
        try (PollLoop slow = javaMember(group, "busy", Duration.ofMillis(20), read);
                PollLoop fast = javaMember(group, "other-1", Duration.ofMillis(1), read);
                PollLoop another = javaMember(group, "other-2", Duration.ofMillis(1), read)) {
            isAdvisedAndThenRelieved(group, 3, 4, 4, () -> List.copyOf(read));
        }
    }

    /** Both members handle 100 records a second. One gets 120, and the other 30. */
    @Scene
    void librdkafkaGroup_withHotPartitions_isAdvised_andThenRelieved() throws Exception {
        Librdkafka.require();
        String group = "load-librdkafka";
        NumberedTopic.create(KAFKA.brokers().bootstrap(), group, PARTITIONS, 1);
        try (Librdkafka busy = Librdkafka.ordinary(group, settings(group, "busy"));
                Librdkafka other = Librdkafka.ordinary(group, settings(group, "other"))) {
            isAdvisedAndThenRelieved(
                    group,
                    2,
                    4,
                    1,
                    () -> Stream.of(busy, other)
                            .flatMap(member -> member.events(Kind.READ).stream())
                            .map(Librdkafka.Event::detail)
                            .toList());
        }
    }

    /**
     * @param ofBusy the records for each partition that the member {@code busy} has at first, five times a second
     * @param read the partition and offset of each record that was processed
     */
    private static void isAdvisedAndThenRelieved(
            String group, int members, int ofBusy, int ofOther, Supplier<List<String>> read) throws Exception {
        // Given
        MusterNode node = muster.nodes().get(0);
        GroupRequest request = GroupRequest.newBuilder().setGroupId(group).build();
        GroupDetails before = await().ignoreExceptions()
                .until(() -> node.admin().describeGroup(request), details -> hasShares(details, members));
        GroupDetails.Member busy = before.getMembersList().stream()
                .filter(member -> member.getClientId().equals("busy"))
                .findFirst()
                .orElseThrow();
        List<Integer> hot = busy.getCurrent().getPartitions(0).getPartitionsList();
        Queue<Future<RecordMetadata>> sent = new ConcurrentLinkedQueue<>();
        SteadyProducer traffic = startTraffic(group, partition -> hot.contains(partition) ? ofBusy : ofOther, sent);
        try (traffic;
                Admin admin = Admin.create(Map.of("bootstrap.servers", muster.bootstrap()))) {
            await().untilAsserted(() -> assertThat(explain(node, request).getFindingsList())
                    .anySatisfy(finding -> {
                        assertThat(finding.getSeverity()).isEqualTo(Finding.Severity.SEVERITY_INFO);
                        assertThat(finding.getText()).startsWith("Member busy").contains("is overloaded", "Moving");
                        assertThat(finding.getAdvice()).endsWith("consumer.load.balancing.enable=true");
                    }));
            LOG.info("{}", node.run("groups explain " + group).output());
            assertThat(node.admin().describeGroup(request).getGroupEpoch()).isEqualTo(before.getGroupEpoch());

            // When
            AlterConfigOp on = new AlterConfigOp(
                    new ConfigEntry("consumer.load.balancing.enable", "true"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), List.of(on)))
                    .all()
                    .get();

            // Then
            await().untilAsserted(() -> {
                GroupExplanation explanation = explain(node, request);
                assertThat(explanation.getRebalancesList())
                        .map(Rebalance::getCause)
                        .anyMatch(cause ->
                                cause.matches(".*busy .* got \\d+ records a second and handled \\d+, so it gives "
                                        + group + "-\\d+ to other.*"));
                assertThat(explanation.getLoad().getVerdict()).isEqualTo(GroupLoad.Verdict.VERDICT_KEEPS_UP);
                assertThat(explanation.getFindingsList()).map(Finding::getKind).doesNotContain("LOAD");
            });
            LOG.info("{}", node.run("groups history " + group).output());
            JsonNode health = new ObjectMapper()
                    .readTree(node.run("groups list -o json --prefix " + group).output())
                    .at("/groups/0/health");
            assertThat(health.get("membersNeeded").asInt()).as("%s", health).isPositive();
            assertThat(health.get("loadMoves").asInt()).as("%s", health).isPositive();
        }
        List<String> written = new ArrayList<>();
        for (Future<RecordMetadata> each : sent) {
            written.add(each.get().partition() + " " + each.get().offset());
        }
        await().until(() -> read.get().size() >= written.size());
        assertThat(read.get().stream().sorted())
                .isEqualTo(written.stream().sorted().toList());
    }

    /** A group is also stable, with no partitions, while its new topic is not known yet. */
    private static boolean hasShares(GroupDetails group, int members) {
        return group.getState().equals("STABLE")
                && group.getMembersCount() == members
                && group.getMembersList().stream()
                        .allMatch(member -> member.getCurrent().getPartitionsCount() > 0);
    }

    private static GroupExplanation explain(MusterNode node, GroupRequest request) {
        GroupExplanation explanation = node.admin().explainGroup(request);
        LOG.info("{}: {}", request.getGroupId(), explanation.getLoad().getText());
        return explanation;
    }

    private static Map<String, Object> settings(String group, String clientId) {
        return Map.of(
                "bootstrap.servers",
                muster.bootstrap(),
                "group.id",
                group,
                "client.id",
                clientId,
                "group.protocol",
                "consumer",
                "auto.offset.reset",
                "earliest",
                "auto.commit.interval.ms",
                200);
    }

    private static ConditionFactory await() {
        return Awaitility.await()
                .atMost(Duration.ofSeconds(90))
                .pollInterval(Duration.ofMillis(500))
                .pollInSameThread();
    }

    /** Writes to every partition five times a second. */
    private static SteadyProducer startTraffic(
            String topic, IntUnaryOperator recordsOfPartition, Queue<Future<RecordMetadata>> sent) {
        ClientSettings settings = ClientSettings.at(KAFKA.brokers().bootstrap());
        return SteadyProducer.atFixedRate(settings, Duration.ofMillis(200), producer -> {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                for (int i = 0; i < recordsOfPartition.applyAsInt(partition); i++) {
                    sent.add(producer.send(topic, partition, "", "work"));
                }
            }
        });
    }

    /** A consumer that takes a fixed time for each record. */
    private static PollLoop javaMember(String group, String clientId, Duration work, Queue<String> read) {
        ClientSettings settings = ClientSettings.of(settings(group, clientId)).with("max.poll.records", 5);
        return PollLoop.start(
                clientId, settings::newConsumer, consumer -> consumer.subscribe(List.of(group)), consumer -> {
                    for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                        LockSupport.parkNanos(work.toNanos());
                        read.add(record.partition() + " " + record.offset());
                    }
                });
    }
}
