package io.muster.gateway.broker.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.core.collection.Partitions;
import io.muster.gateway.StandInBroker;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.session.BrokerOffsets.Position;
import io.muster.session.BrokerOffsets.Reading;
import io.muster.session.BrokerOffsets.Wanted;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.junit.jupiter.api.Test;

/** What a batch of the sampler costs a broker. */
class GroupOffsetsTest {
    private static final String DENIED = "denied";
    private static final String WITH_LOST_TOPIC = "lost";

    private final List<ApiKeys> requests = new CopyOnWriteArrayList<>();

    @Test
    void batchOf250Groups_costsSevenRequests_andEachFailureStaysWithItsGroup() throws Exception {
        // Given
        Map<String, Wanted> assigned = new HashMap<>(Map.of(
                DENIED, new Wanted(Partitions.none(), Set.of()),
                WITH_LOST_TOPIC, new Wanted(Partitions.of("gone", 0), Set.of("gone", "misspelt"))));
        IntStream.range(0, 248)
                .forEach(number -> assigned.put("g" + number, new Wanted(Partitions.none(), Set.of("t"))));
        try (StandInBroker broker = new StandInBroker();
                BrokerClient client =
                        new BrokerClient(new UpstreamConfig(List.of("127.0.0.1:" + broker.port()), "test", Map.of()))) {
            serve(broker, 7);

            // When
            Map<String, CompletableFuture<Reading>> read =
                    GroupOffsets.forSampler(client).readAll(assigned);

            // Then
            assertThat(read.get("g247").get(60, TimeUnit.SECONDS))
                    .isEqualTo(new Reading(
                            List.of(new Position(
                                    "t",
                                    0,
                                    OptionalLong.of(7),
                                    OptionalLong.of(2),
                                    OptionalLong.of(8),
                                    OptionalLong.of(10))),
                            Optional.empty()));
            assertThat(read.get(WITH_LOST_TOPIC).join().warning()).isPresent();
            assertThat(read.get(WITH_LOST_TOPIC).join().missingTopics()).containsExactly("misspelt");
            assertThatThrownBy(read.get(DENIED)::join).hasMessageContaining("GROUP_AUTHORIZATION_FAILED");
            assertThat(requests)
                    .containsExactlyInAnyOrder(
                            ApiKeys.METADATA,
                            ApiKeys.FIND_COORDINATOR,
                            ApiKeys.OFFSET_FETCH,
                            ApiKeys.METADATA,
                            ApiKeys.LIST_OFFSETS,
                            ApiKeys.LIST_OFFSETS,
                            ApiKeys.LIST_OFFSETS);
        }
    }

    @Test
    void groups_withCommitsBeyondTheSameEnd_shareItsConfirmation() throws Exception {
        // Given
        Map<String, Wanted> assigned = new HashMap<>();
        IntStream.range(0, 250).forEach(number -> assigned.put("g" + number, new Wanted(Partitions.none(), Set.of())));
        try (StandInBroker broker = new StandInBroker();
                BrokerClient client =
                        new BrokerClient(new UpstreamConfig(List.of("127.0.0.1:" + broker.port()), "test", Map.of()))) {
            serve(broker, 11);

            // When
            Map<String, CompletableFuture<Reading>> read =
                    GroupOffsets.forSampler(client).readAll(assigned);

            // Then
            for (CompletableFuture<Reading> each : read.values()) {
                assertThat(each.get(60, TimeUnit.SECONDS)
                                .partitions()
                                .getFirst()
                                .end())
                        .hasValue(10);
            }
            assertThat(requests).filteredOn(ApiKeys.LIST_OFFSETS::equals).hasSize(6);
        }
    }

    private void serve(StandInBroker broker, long committedOffset) {
        answer(
                broker,
                FindCoordinatorRequestData.class,
                ApiKeys.FIND_COORDINATOR,
                asked -> found(asked, broker.port()));
        answer(broker, OffsetFetchRequestData.class, ApiKeys.OFFSET_FETCH, asked -> committed(asked, committedOffset));
        answer(broker, MetadataRequestData.class, ApiKeys.METADATA, asked -> metadata(broker.port()));
        answer(broker, ListOffsetsRequestData.class, ApiKeys.LIST_OFFSETS, GroupOffsetsTest::ends);
    }

    private <T extends ApiMessage> void answer(
            StandInBroker broker, Class<T> type, ApiKeys api, Function<T, ApiMessage> answer) {
        broker.answers(api, request -> {
            requests.add(api);
            return Optional.of(answer.apply(request.body(type)));
        });
    }

    private static ApiMessage found(FindCoordinatorRequestData asked, int port) {
        return new FindCoordinatorResponseData()
                .setCoordinators(asked.coordinatorKeys().stream()
                        .map(key -> new Coordinator()
                                .setKey(key)
                                .setHost("127.0.0.1")
                                .setPort(port))
                        .toList());
    }

    private static ApiMessage committed(OffsetFetchRequestData asked, long offset) {
        List<OffsetFetchResponseTopics> offsets = List.of(new OffsetFetchResponseTopics()
                .setName("t")
                .setPartitions(List.of(new OffsetFetchResponsePartitions().setCommittedOffset(offset))));
        return new OffsetFetchResponseData()
                .setGroups(asked.groups().stream()
                        .map(group -> new OffsetFetchResponseGroup().setGroupId(group.groupId()))
                        .map(group -> group.groupId().equals(DENIED)
                                ? group.setErrorCode(Errors.GROUP_AUTHORIZATION_FAILED.code())
                                : group.setTopics(offsets))
                        .toList());
    }

    private static ApiMessage metadata(int port) {
        MetadataResponseData answer = new MetadataResponseData();
        answer.topics()
                .add(new MetadataResponseTopic().setName("t").setPartitions(List.of(new MetadataResponsePartition())));
        for (String name : List.of("gone", "misspelt")) {
            answer.topics()
                    .add(new MetadataResponseTopic()
                            .setName(name)
                            .setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()));
        }
        answer.brokers().add(new MetadataResponseBroker().setHost("127.0.0.1").setPort(port));
        return answer;
    }

    /** The end is ten only if the partition is named once. */
    private static ApiMessage ends(ListOffsetsRequestData asked) {
        boolean start = asked.topics().get(0).partitions().get(0).timestamp() == ListOffsetsRequest.EARLIEST_TIMESTAMP;
        long latest = asked.isolationLevel() == IsolationLevel.READ_COMMITTED.id() ? 8 : 10;
        long named = asked.topics().stream()
                .mapToLong(topic -> topic.partitions().size())
                .sum();
        return new ListOffsetsResponseData()
                .setTopics(List.of(new ListOffsetsTopicResponse()
                        .setName("t")
                        .setPartitions(
                                List.of(new ListOffsetsPartitionResponse().setOffset((start ? 2 : latest) * named)))));
    }
}
