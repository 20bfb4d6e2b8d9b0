package io.muster.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.IdleMembers;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.nodes.MusterCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.GroupSubscribedToTopicException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.streams.KafkaStreams;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Groups whose members use Kafka 4's own coordinator, administered through a gateway. */
@Tag("full")
class GroupsOnKafka44Test {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String TOPIC = "direct-topic";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);

    /** The brokers of the comparisons with Kafka. */
    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(
            KafkaSetup.of(KafkaVersion.V4_4).property("offsets.retention.check.interval.ms", "3600000"));

    private static MusterCluster muster;
    private static Admin atGateway;
    private static Admin atBrokers;

    @BeforeAll
    static void start() throws ExecutionException, InterruptedException {
        NumberedTopic.create(brokers(), TOPIC, 1, 1);
        muster = MusterCluster.startOne(KAFKA.brokers(), "coordinator:\n  emptyGroupRelease: 1s\n");
        atGateway = Admin.create(Map.of("bootstrap.servers", muster.bootstrap()));
        atBrokers = Admin.create(Map.of("bootstrap.servers", brokers()));
    }

    @AfterAll
    static void stop() {
        atGateway.close();
        atBrokers.close();
        muster.close();
    }

    @Test
    void consumerGroup_isDescribedResetAndDeleted() throws ExecutionException, InterruptedException {
        // Given
        String id = "direct-readers";
        try (KafkaConsumer<byte[], byte[]> consumer = IdleMembers.consumer(brokers(), id, TOPIC)) {
            consumer.commitSync(Map.of(PARTITION, new OffsetAndMetadata(0)));

            // Then
            assertThat(listed(id)).containsExactly(GroupType.CONSUMER);
            assertThat(consumers(atGateway, id).members())
                    .hasSize(1)
                    .isEqualTo(consumers(atBrokers, id).members());
            assertThat(offsets(id)).containsOnlyKeys(PARTITION);
            assertThat(atGateway.deleteConsumerGroups(List.of(id)).all())
                    .failsWithin(LIMIT)
                    .withThrowableThat()
                    .withCauseInstanceOf(GroupNotEmptyException.class);
            assertThat(atGateway
                            .deleteConsumerGroupOffsets(id, Set.of(PARTITION))
                            .all())
                    .failsWithin(LIMIT)
                    .withThrowableThat()
                    .withCauseInstanceOf(GroupSubscribedToTopicException.class);
        }
        assertThat(consumers(atGateway, id).groupState()).isEqualTo(GroupState.EMPTY);
        atGateway
                .alterConsumerGroupOffsets(id, Map.of(PARTITION, new OffsetAndMetadata(7)))
                .all()
                .get();
        assertThat(offsets(id).get(PARTITION).offset()).isEqualTo(7);
        atGateway.deleteConsumerGroups(List.of(id)).all().get();
        assertThat(listed(id)).isEmpty();
    }

    @Test
    void streamsGroup_isDescribed(@TempDir Path dir) throws ExecutionException, InterruptedException {
        // Given
        String id = "direct-application";
        try (KafkaStreams application = IdleMembers.application(brokers(), id, List.of(TOPIC), dir)) {
            Awaitility.await().atMost(LIMIT).until(() -> listed(id).equals(List.of(GroupType.STREAMS)));

            // When
            StreamsGroupDescription group =
                    atGateway.describeStreamsGroups(List.of(id)).all().get().get(id);

            // Then
            assertThat(group.members())
                    .as("of an application that is %s", application.state())
                    .hasSize(1);
            assertThat(group.subtopologies())
                    .flatMap(part -> part.sourceTopics())
                    .containsExactly(TOPIC);
        }
    }

    @Test
    void shareGroup_isDescribed() {
        // Given
        String id = "direct-sharers";
        try (KafkaShareConsumer<byte[], byte[]> consumer = new KafkaShareConsumer<>(
                Map.of("bootstrap.servers", brokers(), "group.id", id),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            consumer.poll(Duration.ZERO);

            // Then
            Awaitility.await()
                    .atMost(LIMIT)
                    .ignoreException(ExecutionException.class)
                    .untilAsserted(() -> {
                        assertThat(atGateway
                                        .describeShareGroups(List.of(id))
                                        .all()
                                        .get()
                                        .get(id)
                                        .members())
                                .hasSize(1);
                        assertThat(listed(id)).containsExactly(GroupType.SHARE);
                    });
        }
    }

    @Test
    void group_thatMusterOnceHad_isDescribedByTheBrokers() throws ExecutionException, InterruptedException {
        // Given
        String id = "direct-returned";
        try (KafkaConsumer<byte[], byte[]> consumer = IdleMembers.consumer(muster.bootstrap(), id, TOPIC)) {
            consumer.commitSync(Map.of(PARTITION, new OffsetAndMetadata(0)));
        }
        Awaitility.await()
                .atMost(LIMIT)
                .until(() -> consumers(atBrokers, id).members().isEmpty());

        try (KafkaConsumer<byte[], byte[]> consumer = IdleMembers.consumer(brokers(), id, TOPIC)) {
            // Then
            assertThat(consumers(atGateway, id).members())
                    .extracting(member -> member.consumerId())
                    .containsExactly(consumer.groupMetadata().memberId());
        }
    }

    @Test
    void configs_goToTheBrokersWhileTheGroupRunsThere() throws ExecutionException, InterruptedException {
        // Given
        String id = "direct-configured";
        try (KafkaConsumer<byte[], byte[]> consumer = IdleMembers.consumer(brokers(), id, TOPIC)) {
            // When
            setSessionTimeout(consumer.groupMetadata().groupId(), "50000");

            // Then
            Awaitility.await()
                    .atMost(LIMIT)
                    .untilAsserted(
                            () -> assertThat(sessionTimeout(atBrokers, id)).isEqualTo("50000"));
            assertThat(muster.nodes()
                            .get(0)
                            .run("groups config " + id + " --set consumer.session.timeout.ms=51000")
                            .output())
                    .contains("no members in Muster", "kafka-configs.sh");
            assertThat(sessionTimeout(atGateway, id)).isEqualTo("50000");
        }
        setSessionTimeout(id, "55000");
        assertThat(sessionTimeout(atGateway, id)).isEqualTo("55000");
        assertThat(sessionTimeout(atBrokers, id)).isEqualTo("50000");
    }

    private static void setSessionTimeout(String id, String value) throws ExecutionException, InterruptedException {
        AlterConfigOp change =
                new AlterConfigOp(new ConfigEntry("consumer.session.timeout.ms", value), AlterConfigOp.OpType.SET);
        atGateway
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, id), List.of(change)))
                .all()
                .get();
    }

    private static String sessionTimeout(Admin admin, String id) throws ExecutionException, InterruptedException {
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, id);
        return admin.describeConfigs(List.of(group))
                .all()
                .get()
                .get(group)
                .get("consumer.session.timeout.ms")
                .value();
    }

    private static String brokers() {
        return KAFKA.brokers().bootstrap();
    }

    private static List<GroupType> listed(String id) throws ExecutionException, InterruptedException {
        return atGateway.listGroups().all().get().stream()
                .filter(group -> group.groupId().equals(id))
                .map(GroupListing::type)
                .map(type -> type.orElseThrow())
                .toList();
    }

    private static Map<TopicPartition, OffsetAndMetadata> offsets(String id)
            throws ExecutionException, InterruptedException {
        return atGateway
                .listConsumerGroupOffsets(id)
                .partitionsToOffsetAndMetadata()
                .get();
    }

    private static ConsumerGroupDescription consumers(Admin admin, String id)
            throws ExecutionException, InterruptedException {
        return admin.describeConsumerGroups(List.of(id)).all().get().get(id);
    }
}
