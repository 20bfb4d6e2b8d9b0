package io.muster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.message.ErrorResponses;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The brokers have no coordinator. Which clients hear so, and which get an answer of Muster's (ADR 11)? */
final class MadeUpAnswersTest {
    private static StandInBroker broker;
    private static OpenGateway gateway;

    @BeforeAll
    static void start() throws Exception {
        broker = new StandInBroker();
        broker.answers(
                ApiKeys.FIND_COORDINATOR,
                request -> Optional.of(new FindCoordinatorResponseData()
                        .setErrorCode(Errors.COORDINATOR_NOT_AVAILABLE.code())
                        .setNodeId(-1)));
        broker.answers(
                ApiKeys.OFFSET_FETCH,
                request -> Optional.of(
                        ErrorResponses.of(request, request.body(ApiMessage.class), Errors.NOT_COORDINATOR)));
        NoGroups groups = new NoGroups() {
            @Override
            public boolean owns(String groupId) {
                return groupId.equals("musters");
            }
        };
        gateway = OpenGateway.before(broker, groups, UnaryOperator.identity());
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
        broker.close();
    }

    @ParameterizedTest
    @CsvSource({
        "apache-kafka-java,      4.4.0,                     4, 3, other,   NONE",
        "kgo,                    1.19,                      4, 3, other,   NONE",
        "confluent-kafka-dotnet, 2.14,                      3, 2, other,   COORDINATOR_NOT_AVAILABLE",
        "karafka,                v2.5-librdkafka-v2.8,      3, 2, other,   COORDINATOR_NOT_AVAILABLE",
        "renamed-library,        1,                         3, 2, other,   COORDINATOR_NOT_AVAILABLE",
        "confluent-kafka-dotnet, 2.14,                      3, 2, musters, NONE",
        "unknown,                1,                         3, 3, other,   COORDINATOR_NOT_AVAILABLE",
        "unknown,                1,                         4, 2, other,   COORDINATOR_NOT_AVAILABLE",
        "sarama,                 1.45,                      3, 2, other,   COORDINATOR_NOT_AVAILABLE",
        "'',                     '',                        2, 2, other,   COORDINATOR_NOT_AVAILABLE",
        "'',                     '',                        2, 2, musters, NONE"
    })
    void substituteCoordinator_isForKnownClientsAndMustersGroups(
            String name, String version, int apiVersions, int findCoordinator, String groupId, Errors expected)
            throws Exception {
        try (RawClient client = connect(name, version, apiVersions)) {
            // When
            client.send(ApiKeys.FIND_COORDINATOR, findCoordinator, 2, new FindCoordinatorRequestData().setKey(groupId));

            // Then
            var answer = (FindCoordinatorResponseData) client.receive(ApiKeys.FIND_COORDINATOR, findCoordinator);
            assertThat(Errors.forCode(answer.errorCode())).isEqualTo(expected);
            assertThat(answer.nodeId()).isEqualTo(expected == Errors.NONE ? 0 : -1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "librdkafka,         3, other,   true",
        "librdkafka,         3, musters, true",
        "renamed-library,    3, musters, true",
        "apache-kafka-java,  3, musters, false",
        "platformatic-kafka, 3, other,   false",
        "unknown,            4, musters, false"
    })
    void unstablePartitions_areOnlyForLibrdkafka(String name, int apiVersions, String groupId, boolean listed)
            throws Exception {
        try (RawClient client = connect(name, "1", apiVersions)) {
            // When
            OffsetFetchRequestGroup asked = new OffsetFetchRequestGroup()
                    .setGroupId(groupId)
                    .setTopics(
                            List.of(new OffsetFetchRequestTopics().setName("t").setPartitionIndexes(List.of(7))));
            client.send(ApiKeys.OFFSET_FETCH, 9, 2, new OffsetFetchRequestData().setGroups(List.of(asked)));

            // Then
            OffsetFetchResponseGroup group = ((OffsetFetchResponseData) client.receive(ApiKeys.OFFSET_FETCH, 9))
                    .groups()
                    .get(0);
            assertThat(Errors.forCode(group.errorCode())).isEqualTo(Errors.NOT_COORDINATOR);
            assertThat(group.topics())
                    .flatExtracting(topic -> topic.partitions())
                    .extracting(partition -> Errors.forCode(partition.errorCode()))
                    .isEqualTo(listed ? List.of(Errors.UNSTABLE_OFFSET_COMMIT) : List.of());
        }
    }

    private static RawClient connect(String name, String version, int apiVersions) throws Exception {
        RawClient client = new RawClient(gateway.port(0));
        client.send(ApiKeys.API_VERSIONS, apiVersions, 1, SampleRequests.software(name, version))
                .receive();
        return client;
    }
}
