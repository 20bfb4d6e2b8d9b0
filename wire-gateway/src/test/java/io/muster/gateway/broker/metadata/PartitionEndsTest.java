package io.muster.gateway.broker.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.collection.Partitions;
import io.muster.core.message.StreamsCommand.PartitionEnd;
import io.muster.gateway.StandInBroker;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.broker.OffsetReader;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** The ends of changelogs, read from their leaders. */
class PartitionEndsTest {
    private static final int DEAD = 0;
    private static final int ALIVE = 1;

    @Test
    void leaderThatFails_costsItsOwnPartitionsOnly() throws Exception {
        // Given
        try (StandInBroker broker = new StandInBroker();
                BrokerClient client = client(broker)) {
            broker.answers(ApiKeys.METADATA, request -> Optional.of(metadata(broker.port())));
            broker.answers(ApiKeys.LIST_OFFSETS, PartitionEndsTest::ends);

            // When
            List<PartitionEnd> ends = new GroupOffsets(client)
                    .read(Partitions.copyOf(Map.of("log", List.of(0, 1, 2))))
                    .get(30, TimeUnit.SECONDS);

            // Then
            assertThat(ends).containsExactly(new PartitionEnd("log", 1, 101), new PartitionEnd("log", 2, 102));
        }
    }

    @Test
    void manyTopics_areLookedUpInParts() throws Exception {
        // Given
        Map<String, List<Integer>> partitions = new TreeMap<>(Map.of("log", List.of(1)));
        IntStream.range(0, 600).forEach(number -> partitions.put("a-" + number, List.of(0)));
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        try (StandInBroker broker = new StandInBroker();
                BrokerClient client = client(broker)) {
            broker.answers(ApiKeys.METADATA, request -> {
                sizes.add(request.body(MetadataRequestData.class).topics().size());
                MetadataResponseData answer = metadata(broker.port());
                if (sizes.size() < 3) {
                    answer.topics().clear();
                }
                return Optional.of(answer);
            });
            broker.answers(ApiKeys.LIST_OFFSETS, PartitionEndsTest::ends);

            // When
            List<PartitionEnd> ends =
                    new GroupOffsets(client).read(Partitions.copyOf(partitions)).get(30, TimeUnit.SECONDS);

            // Then
            assertThat(sizes).containsExactly(250, 250, 101);
            assertThat(ends).containsExactly(new PartitionEnd("log", 1, 101));
        }
    }

    @Test
    void retriableError_isRetriedForItsPartitionAlone_andAnotherErrorIsNot() throws Exception {
        // Given
        List<Integer> asked = new CopyOnWriteArrayList<>();
        List<Errors> firstAnswers =
                List.of(Errors.NONE, Errors.NOT_LEADER_OR_FOLLOWER, Errors.TOPIC_AUTHORIZATION_FAILED);
        TopicPartition moved = new TopicPartition("log", 1);
        TopicPartition denied = new TopicPartition("log", 2);
        TopicPartition absent = new TopicPartition("log", 3);
        try (StandInBroker broker = new StandInBroker();
                BrokerClient client = client(broker)) {
            broker.answers(ApiKeys.METADATA, request -> Optional.of(metadata(broker.port())));
            broker.answers(ApiKeys.LIST_OFFSETS, request -> {
                ListOffsetsResponseData answer =
                        (ListOffsetsResponseData) ends(request).orElseThrow();
                answer.topics().get(0).partitions().forEach(each -> {
                    if (!asked.contains(each.partitionIndex())) {
                        each.setErrorCode(
                                firstAnswers.get(each.partitionIndex()).code());
                    }
                    asked.add(each.partitionIndex());
                });
                return Optional.of(answer);
            });

            // When
            OffsetReader.Result<Long> ends = new OffsetReader(client, client.brokers(), 10_000)
                    .ends(List.of(moved, denied, absent), 60_000)
                    .get(30, TimeUnit.SECONDS);

            // Then
            assertThat(ends.values()).isEqualTo(Map.of(moved, 101L));
            assertThat(ends.failures()).containsOnlyKeys(denied, absent);
            assertThat(asked).containsExactly(1, 2, 1);
        }
    }

    private static BrokerClient client(StandInBroker broker) {
        UpstreamConfig config = new UpstreamConfig(List.of("127.0.0.1:" + broker.port()), "test", Map.of());
        return new BrokerClient(config);
    }

    /** The broker with the lower id, which is asked first, leads partition 0 and refuses connections. */
    private static MetadataResponseData metadata(int port) {
        MetadataResponseTopic topic = new MetadataResponseTopic().setName("log");
        for (int partition = 0; partition < 3; partition++) {
            topic.partitions()
                    .add(new MetadataResponsePartition()
                            .setPartitionIndex(partition)
                            .setLeaderId(partition == 0 ? DEAD : ALIVE));
        }
        MetadataResponseData answer = new MetadataResponseData();
        answer.topics().add(topic);
        answer.brokers()
                .add(new MetadataResponseBroker()
                        .setNodeId(DEAD)
                        .setHost("127.0.0.1")
                        .setPort(1));
        answer.brokers()
                .add(new MetadataResponseBroker()
                        .setNodeId(ALIVE)
                        .setHost("127.0.0.1")
                        .setPort(port));
        return answer;
    }

    private static Optional<ApiMessage> ends(KafkaRequest request) throws MalformedRequestException {
        ListOffsetsResponseData answer = new ListOffsetsResponseData();
        request.body(ListOffsetsRequestData.class).topics().forEach(asked -> {
            ListOffsetsTopicResponse topic = new ListOffsetsTopicResponse().setName(asked.name());
            asked.partitions()
                    .forEach(one -> topic.partitions()
                            .add(new ListOffsetsPartitionResponse()
                                    .setPartitionIndex(one.partitionIndex())
                                    .setOffset(100L + one.partitionIndex())));
            answer.topics().add(topic);
        });
        return Optional.of(answer);
    }
}
