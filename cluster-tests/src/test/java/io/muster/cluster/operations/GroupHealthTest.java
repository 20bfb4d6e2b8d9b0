package io.muster.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.ConsumingMember;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.nodes.AdminRun;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.rpc.proto.AdminWire.GroupListing;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.rpc.proto.AdminWire.ListGroupsRequest;
import io.muster.rpc.proto.AdminWire.ListGroupsResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.Assignment;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.StateRestoreListener;
import org.apache.kafka.streams.state.Stores;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Among 500 groups, an operator finds the one that flaps, the one that is stuck and the one that reads nothing. */
@Tag("full")
@Isolated("On a starved machine, some of its 500 idle groups really are unhealthy.")
class GroupHealthTest {
    private static final Logger LOG = LoggerFactory.getLogger(GroupHealthTest.class);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final int GROUPS = 500;

    // The ids of the unhealthy groups come last in the alphabet.
    private static final String FLAPPING = "health-x-flapping";
    private static final String STUCK = "health-y-stuck";
    private static final String READS_NOTHING = "health-z-reads-nothing";
    private static final String CLASSIC = "health-classic";
    private static final String DRAINED = "health-drained";

    private static final String IDLE_TOPIC = "health-idle";
    private static final String BUSY_TOPIC = "health-busy";
    private static final String ABORTED_TOPIC = "health-aborted";
    private static final String CONFIG = """
    coordinator:
      consumer: {heartbeatInterval: 2s, minHeartbeatInterval: 2s}
      streams: {taskOffsetInterval: 1s, heartbeatInterval: 1s, minHeartbeatInterval: 1s}
    health: {interval: 1s, stuckAfter: 4s}
    """;

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    /** The next heartbeats of the groups that are well and idle. */
    private final List<ConsumerGroupHeartbeatRequestData> crowd = IntStream.range(0, GROUPS - 5)
            .mapToObj(number -> new ConsumerGroupHeartbeatRequestData()
                    .setGroupId("health-app-" + number)
                    .setMemberId("member")
                    .setRebalanceTimeoutMs(60_000)
                    .setSubscribedTopicNames(List.of(IDLE_TOPIC))
                    .setTopicPartitions(List.of()))
            .toList();

    @Test
    @SuppressWarnings("try") // the classic member only has to run
    void illGroups_areAtTheTopOfTheList_andCountedByTheDoctor() throws Exception {
        String brokers = KAFKA.brokers().bootstrap();
        NumberedTopic.create(brokers, IDLE_TOPIC, 1, 1);
        writeAbortedRecords(brokers);
        try (MusterCluster muster = MusterCluster.startOne(KAFKA.brokers(), CONFIG);
                NumberedTopic busy = new NumberedTopic(brokers, BUSY_TOPIC, 1);
                RawKafka gateway = RawKafka.reconnecting(muster.nodes().get(0).gatewayPort());
                ConsumingMember classic = new ConsumingMember(
                        Map.of("bootstrap.servers", muster.bootstrap(), "group.protocol", "classic"),
                        CLASSIC,
                        BUSY_TOPIC,
                        new ConcurrentHashMap<>());
                var drained = consumer(muster, DRAINED, ABORTED_TOPIC, Map.of());
                var stuck = consumer(muster, STUCK, BUSY_TOPIC, Map.of());
                var flapping = consumer(muster, FLAPPING, IDLE_TOPIC, Map.of("max.poll.interval.ms", 500));
                var misspelt = consumer(muster, READS_NOTHING, "health-bsuy", Map.of())) {
            // Given
            MusterNode node = muster.nodes().get(0);
            commitZero(drained, ABORTED_TOPIC);
            commitZero(stuck, BUSY_TOPIC);
            busy.write(50);

            // When
            await().untilAsserted(() -> {
                flapping.poll(POLL);
                misspelt.poll(POLL);
                crowd.forEach(request -> gateway.send(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, request));
                crowd.forEach(request -> receiveResponse(gateway, request));
                JsonNode unhealthy =
                        json(node, "groups list --unhealthy --sort id").get("groups");
                assertThat(unhealthy.findValuesAsText("groupId")).containsExactly(FLAPPING, STUCK, READS_NOTHING);
                assertThat(List.of("/0/health/flapping", "/1/health/stuck", "/2/health/readsNothing"))
                        .as("%s", unhealthy)
                        .allMatch(symptom -> unhealthy.at(symptom).asBoolean());

                // Then
                assertTheIllComeFirst(node);
                assertTheDoctorCountsThem(node);
                assertTheClassicGroupIsKnown(node);
            });
            assertThat(json(node, "groups lag " + DRAINED).get("totalLag").asInt())
                    .isEqualTo(4);
            assertThat(output(node, "groups lag " + STUCK)).contains(", stuck", "Total lag: 50", "Before:");
            assertThat(json(node, "groups list").get("groups").findValuesAsText("groupId"))
                    .as("what programs of earlier releases expect")
                    .hasSize(GROUPS - 1)
                    .isSorted();
        }
    }

    /** Each group reads the topic of its own name. */
    @Test
    void groupsThatDoNotCommit_getTheirTrueCause(@TempDir Path stateDirectory) throws Exception {
        String brokers = KAFKA.brokers().bootstrap();
        for (String topic : List.of("dead", "batch", "open", "aborted", "restores", "restores-store-changelog")) {
            NumberedTopic.create(brokers, topic, 1, 1);
        }
        Semaphore restoredBatches = new Semaphore(0);
        try (MusterCluster muster = MusterCluster.startOne(KAFKA.brokers(), CONFIG);
                Admin admin = Admin.create(Map.of("bootstrap.servers", muster.bootstrap()));
                var producer = transactionalProducer(brokers, "causes");
                var dead = consumer(muster, "dead", "dead", Map.of("group.protocol", "classic"));
                var batch = consumer(muster, "batch", "batch", Map.of());
                var open = consumer(muster, "open", "open", Map.of());
                var aborted = consumer(muster, "aborted", "aborted", Map.of());
                KafkaStreams restores = slowlyRestoring(muster, stateDirectory, restoredBatches)) {
            // Given
            MusterNode node = muster.nodes().get(0);
            beginAndWrite(producer, 100, "dead", "batch", "restores", "restores-store-changelog");
            producer.commitTransaction();
            beginAndWrite(producer, 3_000, "aborted");
            producer.abortTransaction();
            beginAndWrite(producer, 10, "open");
            admin.alterConsumerGroupOffsets(
                            "restores", Map.of(new TopicPartition("restores", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
            restores.start();
            AlterConfigOp anHour =
                    new AlterConfigOp(new ConfigEntry("consumer.stuck.after.ms", "3600000"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, "batch"), List.of(anHour)))
                    .all()
                    .get();
            List.of(batch, aborted, open, dead).forEach(each -> each.poll(POLL));
            commitZero(batch, "batch");
            commitZero(aborted, "aborted");
            commitZero(open, "open");
            commitZero(dead, "dead");
            await().until(() -> output(node, "groups list").contains("dead"));

            // When
            dead.unsubscribe();
            admin.deleteRecords(Map.of(new TopicPartition("dead", 0), RecordsToDelete.beforeOffset(40)))
                    .all()
                    .get();

            // Then
            try {
                await().untilAsserted(() -> {
                    restoredBatches.release();
                    assertThat(output(node, "groups lag restores")).contains(", restoring");
                    assertThat(output(node, "groups lag open")).contains(", open transaction");
                    assertThat(json(node, "groups lag aborted").get("lagMillis").asLong())
                            .isZero();
                    assertThat(output(node, "groups lag batch")).doesNotContain("stuck");
                    assertThat(output(node, "groups explain dead"))
                            .contains("no members to read dead-0", "deleted 40 records");
                    assertThat(json(node, "groups list --unhealthy --type classic,consumer,streams")
                                    .findValuesAsText("groupId"))
                            .containsExactly("dead");
                });
            } finally {
                restoredBatches.release(1_000);
            }
            await().untilAsserted(() -> assertThat(node.admin()
                            .describeGroup(GroupRequest.newBuilder()
                                    .setGroupId("restores")
                                    .build())
                            .getMembers(0)
                            .getRestoringList())
                    .isEmpty());
        }
    }

    private static KafkaStreams slowlyRestoring(MusterCluster muster, Path stateDirectory, Semaphore batches) {
        StreamsBuilder topology = new StreamsBuilder();
        topology.table(
                "restores",
                Consumed.with(Serdes.String(), Serdes.String()),
                Materialized.as(Stores.inMemoryKeyValueStore("store")));
        KafkaStreams streams = new KafkaStreams(
                topology.build(),
                new StreamsConfig(Map.of(
                        "application.id",
                        "restores",
                        "bootstrap.servers",
                        muster.bootstrap(),
                        "group.protocol",
                        "streams",
                        "state.dir",
                        stateDirectory.toString(),
                        "restore.consumer.max.poll.records",
                        1)));
        streams.setGlobalStateRestoreListener(new StateRestoreListener() {
            @Override
            public void onRestoreStart(TopicPartition partition, String store, long from, long to) {}

            @Override
            public void onBatchRestored(TopicPartition partition, String store, long offset, long records) {
                batches.acquireUninterruptibly();
            }

            @Override
            public void onRestoreEnd(TopicPartition partition, String store, long records) {}
        });
        return streams;
    }

    private static void assertTheIllComeFirst(MusterNode node) {
        assertThat(output(node, "groups list --limit 5").lines().skip(1).limit(3))
                .map(row -> row.split(" ")[0])
                .containsExactlyInAnyOrder(FLAPPING, STUCK, READS_NOTHING);
        ListGroupsRequest.Builder request = ListGroupsRequest.newBuilder()
                .setOrder(ListGroupsRequest.Order.ORDER_HEALTH)
                .setIncludeClassic(true)
                .setPageSize(200);
        List<GroupListing> listed = new ArrayList<>();
        do {
            ListGroupsResponse page = node.admin().listGroups(request.build());
            listed.addAll(page.getGroupsList());
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());
        assertThat(listed).hasSize(GROUPS).allMatch(GroupListing::hasHealth);
        assertThat(listed.subList(0, 3)).map(GroupListing::getGroupId).contains(FLAPPING, STUCK, READS_NOTHING);
    }

    private static void assertTheDoctorCountsThem(MusterNode node) {
        AdminRun doctor = node.run("doctor");
        LOG.info("muster doctor\n{}", doctor.output());
        assertThat(doctor.output()).contains("of 500 group(s), 3 have a problem", FLAPPING, STUCK, READS_NOTHING);
        assertThat(doctor.exit()).as("the nodes have just started").isZero();
        assertThat(node.run("doctor --skip-groups").output()).doesNotContain(STUCK);
    }

    private static void assertTheClassicGroupIsKnown(MusterNode node) throws IOException {
        assertThat(output(node, "groups list --sort lag --type classic"))
                .contains(CLASSIC, "ok, can migrate, can be adopted", "--set consumer.adopt.classic.enable=true");
        assertThat(json(node, "groups lag " + CLASSIC)
                        .at("/partitions/0/committedOffset")
                        .asInt())
                .isEqualTo(50);
        assertThat(output(node, "groups describe " + CLASSIC)).contains("It can migrate", BUSY_TOPIC);
        assertThat(output(node, "groups explain " + CLASSIC)).contains("uses the classic protocol");
    }

    /** Three records and their marker, which no {@code read_committed} reader has to commit. */
    private static void writeAbortedRecords(String brokers) throws Exception {
        NumberedTopic.create(brokers, ABORTED_TOPIC, 1, 1);
        try (var producer = transactionalProducer(brokers, ABORTED_TOPIC)) {
            beginAndWrite(producer, 3, ABORTED_TOPIC);
            producer.abortTransaction();
        }
    }

    private static KafkaProducer<String, String> transactionalProducer(String brokers, String id) {
        KafkaProducer<String, String> producer = ClientSettings.at(brokers)
                .with("transactional.id", id)
                .with("transaction.timeout.ms", 300_000)
                .newProducer();
        producer.initTransactions();
        return producer;
    }

    private static void beginAndWrite(KafkaProducer<String, String> producer, int records, String... topics) {
        producer.beginTransaction();
        for (String topic : topics) {
            for (int i = 0; i < records; i++) {
                var _ = producer.send(new ProducerRecord<>(topic, "k" + i, "v".repeat(200)));
            }
        }
        producer.flush();
    }

    private static void receiveResponse(RawKafka gateway, ConsumerGroupHeartbeatRequestData request) {
        ConsumerGroupHeartbeatResponseData response =
                (ConsumerGroupHeartbeatResponseData) gateway.receive(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1);
        if (response.errorCode() == 0) {
            request.setMemberEpoch(response.memberEpoch())
                    .setRebalanceTimeoutMs(-1)
                    .setSubscribedTopicNames(null)
                    .setTopicPartitions(confirmed(response.assignment()));
        }
    }

    /** A healthy member lists the partitions that it was sent. */
    private static @Nullable List<TopicPartitions> confirmed(@Nullable Assignment assignment) {
        return assignment == null
                ? null
                : assignment.topicPartitions().stream()
                        .map(topic -> new TopicPartitions()
                                .setTopicId(topic.topicId())
                                .setPartitions(topic.partitions()))
                        .toList();
    }

    private static void commitZero(KafkaConsumer<String, String> consumer, String topic) {
        await().until(() ->
                consumer.poll(POLL) != null && !consumer.assignment().isEmpty());
        consumer.commitSync(Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0)));
    }

    private static KafkaConsumer<String, String> consumer(
            MusterCluster muster, String group, String topic, Map<String, Object> more) {
        KafkaConsumer<String, String> consumer = ClientSettings.at(muster.bootstrap())
                .inGroup(group, "consumer")
                .withoutAutoCommit()
                .with("allow.auto.create.topics", false)
                .withAll(more)
                .newConsumer();
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    private static String output(MusterNode node, String command) {
        String output = node.run(command).output();
        LOG.info("muster {}\n{}", command, output);
        return output;
    }

    private static JsonNode json(MusterNode node, String command) throws IOException {
        AdminRun run = node.run(command + " -o json");
        assertThat(run.exit()).as(run.output()).isZero();
        return new ObjectMapper().readTree(run.output());
    }

    /** The pause between two checks exceeds the flapping consumer's {@code max.poll.interval.ms}. */
    private static ConditionFactory await() {
        return Awaitility.await()
                .atMost(Duration.ofSeconds(90))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .pollInSameThread();
    }
}
