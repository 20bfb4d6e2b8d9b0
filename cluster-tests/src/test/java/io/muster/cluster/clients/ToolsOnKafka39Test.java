package io.muster.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.IdleMembers;
import io.muster.cluster.kit.KafkaTool;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.nodes.MusterCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ClassicGroupDescription;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.ClassicGroupState;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.KafkaStreams;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What the lag tools of a Kafka 3 cluster see of Muster's groups at a gateway. */
@Tag("full")
class ToolsOnKafka39Test {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String WIDE = "lag-wide";
    private static final String NARROW = "lag-narrow";

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.of(KafkaVersion.V3_9));

    private static MusterCluster muster;
    private static Admin tool;

    @BeforeAll
    static void start() throws ExecutionException, InterruptedException {
        NumberedTopic.create(KAFKA.brokers().bootstrap(), WIDE, 2, 1);
        NumberedTopic.create(KAFKA.brokers().bootstrap(), NARROW, 1, 1);
        muster = MusterCluster.startOne(KAFKA.brokers(), "coordinator:\n  streams:\n    initialRebalanceDelay: 0ms\n");
        tool = Admin.create(Map.of("bootstrap.servers", muster.bootstrap()));
    }

    @AfterAll
    static void stop() {
        tool.close();
        muster.close();
    }

    @Test
    void consumerGroup_isDescribedByDescribeGroups() throws ExecutionException, InterruptedException {
        // Given
        String id = "lag-readers";
        try (KafkaConsumer<byte[], byte[]> consumer = IdleMembers.consumer(muster.bootstrap(), id, WIDE)) {
            // When
            ClassicGroupDescription group = classic(id);

            // Then
            assertThat(group.state()).isEqualTo(ClassicGroupState.STABLE);
            assertThat(group.members()).singleElement().satisfies(member -> {
                assertThat(member.consumerId())
                        .isEqualTo(consumer.groupMetadata().memberId());
                assertThat(member.assignment().topicPartitions()).hasSize(2).isEqualTo(consumer.assignment());
            });
            assertThat(described(id).type()).isEqualTo(GroupType.CONSUMER);
        }
        assertThat(classic(id).state()).isEqualTo(ClassicGroupState.EMPTY);
    }

    @Test
    void streamsGroup_isListedAndDescribedAsAConsumerGroup(@TempDir Path dir)
            throws ExecutionException, InterruptedException {
        // Given
        String id = "lag-application";
        try (KafkaStreams application = IdleMembers.application(muster.bootstrap(), id, List.of(WIDE, NARROW), dir)) {
            Awaitility.await().atMost(LIMIT).until(() -> application.state() == KafkaStreams.State.RUNNING);

            // Then
            Awaitility.await().atMost(LIMIT).untilAsserted(() -> {
                ConsumerGroupDescription group = described(id);
                assertThat(group.groupState()).isEqualTo(GroupState.STABLE);
                assertThat(group.members())
                        .map(MemberDescription::assignment)
                        .flatMap(assignment -> assignment.topicPartitions())
                        .containsExactlyInAnyOrder(
                                new TopicPartition(WIDE, 0),
                                new TopicPartition(WIDE, 1),
                                new TopicPartition(NARROW, 0));
            });
            assertThat(tool.listGroups().all().get())
                    .filteredOn(group -> group.groupId().equals(id))
                    .extracting(GroupListing::protocol)
                    .containsExactly("consumer");
        }
    }

    @Test
    void features_includeTheNewProtocols_andKafkasToolStillWorks(@TempDir Path dir)
            throws ExecutionException, InterruptedException {
        // When
        var levels = tool.describeFeatures().featureMetadata().get().finalizedFeatures();
        String described = KafkaTool.FEATURES.run(dir, muster.bootstrap(), "describe");
        String upgraded = KafkaTool.FEATURES.run(dir, muster.bootstrap(), "upgrade", "--metadata", "3.9", "--dry-run");

        // Then
        assertThat(levels).containsKeys("group.version", "streams.version", "metadata.version");
        assertThat(described)
                .containsPattern("group.version.*FinalizedVersionLevel: 1\\s")
                .containsPattern("streams.version.*FinalizedVersionLevel: 1\\s")
                .containsPattern("metadata.version.*FinalizedVersionLevel: 3.9");
        assertThat(upgraded).contains("metadata.version can be upgraded");
    }

    private static ClassicGroupDescription classic(String id) throws ExecutionException, InterruptedException {
        return tool.describeClassicGroups(List.of(id)).all().get().get(id);
    }

    private static ConsumerGroupDescription described(String id) throws ExecutionException, InterruptedException {
        return tool.describeConsumerGroups(List.of(id)).all().get().get(id);
    }
}
