package io.muster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.message.KafkaRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A gateway before a broker that has no topic ids, no batched OffsetFetch and no ListConfigResources. */
class OldUpstreamTest {
    private static final Uuid ORDERS = Uuid.fromString("PS22WIzjONSb5Dqv6utcRQ");

    private StandInBroker broker;
    private OpenGateway gateway;
    private RawClient client;

    @BeforeEach
    void start() throws Exception {
        ApiVersionsResponseData versions = StandInBroker.versions();
        versions.apiKeys().find(ApiKeys.METADATA.id).setMaxVersion((short) 7);
        versions.apiKeys()
                .find(ApiKeys.OFFSET_FETCH.id)
                .setMinVersion((short) 0)
                .setMaxVersion((short) 7);
        versions.apiKeys().removeIf(api -> api.apiKey() == ApiKeys.LIST_CONFIG_RESOURCES.id);
        broker = new StandInBroker();
        broker.answers(ApiKeys.API_VERSIONS, request -> Optional.of(versions));
        broker.answers(ApiKeys.METADATA, this::metadata);
        broker.answers(ApiKeys.OFFSET_FETCH, OldUpstreamTest::offsets);
        gateway = OpenGateway.before(broker, new NoGroups(), UnaryOperator.identity());
        client = new RawClient(gateway.port(0));
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        gateway.close();
        broker.close();
    }

    @Test
    void apiVersions_offerTopicIds_butNotForRecords() throws IOException {
        // When
        ApiVersionCollection shown =
                ((ApiVersionsResponseData) call(ApiKeys.API_VERSIONS, 0, new ApiVersionsRequestData())).apiKeys();

        // Then
        assertThat(shown.find(ApiKeys.METADATA.id).maxVersion()).isEqualTo(ApiKeys.METADATA.latestVersion());
        assertThat(shown.find(ApiKeys.FETCH.id).maxVersion()).isEqualTo((short) 12);
        assertThat(shown.find(ApiKeys.PRODUCE.id).maxVersion()).isEqualTo((short) 12);
        assertThat(shown.find(ApiKeys.OFFSET_FETCH.id).minVersion()).isZero();
        assertThat(shown.find(ApiKeys.LIST_CONFIG_RESOURCES.id)).isNotNull();
    }

    @Test
    void metadata_hasMadeUpIds_andTheGatewaysAddress() throws IOException {
        for (int version = 10; version <= ApiKeys.METADATA.latestVersion(); version++) {
            // When
            MetadataResponseData answer = (MetadataResponseData) call(
                    ApiKeys.METADATA,
                    version,
                    new MetadataRequestData().setTopics(null).setIncludeTopicAuthorizedOperations(true));

            // Then
            assertThat(answer.topics().find("orders").topicId()).isEqualTo(ORDERS);
            assertThat(answer.topics().find("orders").partitions())
                    .extracting("leaderEpoch")
                    .containsExactly(-1);
            assertThat(answer.brokers()).extracting("port").containsExactly(gateway.port(0));
        }
    }

    @Test
    void metadata_byId_namesOnlyThoseTopics() throws IOException {
        // Given
        MetadataRequestData asked = new MetadataRequestData()
                .setTopics(Stream.of(ORDERS, new Uuid(1, 2), new Uuid(3, 4))
                        .map(id -> new MetadataRequestTopic().setName(null).setTopicId(id))
                        .toList());

        // When
        MetadataResponseData answer = (MetadataResponseData) call(ApiKeys.METADATA, 12, asked);

        // Then
        assertThat(answer.topics()).extracting("name").containsExactly("orders", null, null);
        assertThat(answer.topics())
                .extracting(topic -> Errors.forCode(topic.errorCode()))
                .containsExactly(Errors.NONE, Errors.UNKNOWN_TOPIC_ID, Errors.UNKNOWN_TOPIC_ID);
    }

    @Test
    void offsetFetch_ofSeveralGroups_isSplit() throws IOException {
        // Given
        OffsetFetchRequestData asked = new OffsetFetchRequestData()
                .setRequireStable(true)
                .setGroups(Stream.of("secret", "readers")
                        .map(id -> new OffsetFetchRequestGroup().setGroupId(id).setTopics(null))
                        .toList());

        // When
        List<OffsetFetchResponseGroup> groups =
                ((OffsetFetchResponseData) call(ApiKeys.OFFSET_FETCH, 9, asked)).groups();

        // Then
        assertThat(groups).extracting("groupId").containsExactly("secret", "readers");
        assertThat(groups.get(0).errorCode()).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED.code());
        assertThat(groups.get(1).topics().get(0).partitions())
                .extracting("committedOffset")
                .containsExactly(42L);
    }

    private ApiMessage call(ApiKeys api, int version, ApiMessage request) throws IOException {
        return client.send(api, version, 1, request).receive(api, version);
    }

    private Optional<ApiMessage> metadata(KafkaRequest request) {
        assertThat(request.version()).isEqualTo((short) 7);
        MetadataResponseData answer = broker.metadata();
        if (new MetadataRequestData(new ByteBufferAccessor(request.bodyBytes()), request.version()).topics() == null) {
            for (String name : List.of("orders", "payments")) {
                answer.topics()
                        .add(new MetadataResponseTopic()
                                .setName(name)
                                .setPartitions(List.of(new MetadataResponsePartition().setLeaderEpoch(5))));
            }
        }
        return Optional.of(answer);
    }

    private static Optional<ApiMessage> offsets(KafkaRequest request) {
        OffsetFetchRequestData asked =
                new OffsetFetchRequestData(new ByteBufferAccessor(request.bodyBytes()), request.version());
        assertThat(asked.requireStable()).isTrue();
        if (asked.groupId().equals("secret")) {
            return Optional.of(new OffsetFetchResponseData().setErrorCode(Errors.GROUP_AUTHORIZATION_FAILED.code()));
        }
        return Optional.of(new OffsetFetchResponseData()
                .setTopics(List.of(new OffsetFetchResponseTopic()
                        .setName("orders")
                        .setPartitions(List.of(new OffsetFetchResponsePartition().setCommittedOffset(42))))));
    }
}
