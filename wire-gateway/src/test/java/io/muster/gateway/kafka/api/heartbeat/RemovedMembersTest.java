package io.muster.gateway.kafka.api.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.gateway.SampleRequests;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.OpenSession;
import io.muster.gateway.message.ClientSoftware;
import io.muster.gateway.message.MalformedRequestException;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemovedMembersTest {
    @ParameterizedTest
    @CsvSource({
        "LIBRDKAFKA, 3, GROUP_ID_NOT_FOUND, UNKNOWN_MEMBER_ID",
        "LIBRDKAFKA, 3, FENCED_INSTANCE_ID, UNKNOWN_MEMBER_ID",
        "LIBRDKAFKA, 3, COORDINATOR_NOT_AVAILABLE, COORDINATOR_NOT_AVAILABLE",
        "LIBRDKAFKA, 0, GROUP_ID_NOT_FOUND, GROUP_ID_NOT_FOUND",
        "LIBRDKAFKA, -1, GROUP_ID_NOT_FOUND, GROUP_ID_NOT_FOUND",
        "JAVA, 3, GROUP_ID_NOT_FOUND, GROUP_ID_NOT_FOUND",
        "JAVA, 3, FENCED_INSTANCE_ID, FENCED_INSTANCE_ID",
        "OTHER, 3, GROUP_ID_NOT_FOUND, GROUP_ID_NOT_FOUND"
    })
    void refusal_isChangedOnlyForALibrdkafkaMemberThatWouldReadOn(
            ClientSoftware client, int epoch, GroupError refusal, Errors expected) throws MalformedRequestException {
        // Given
        FixedAnswer coordinator = new FixedAnswer(new Response.Refused(refusal, "the reason"));
        OpenSession session = coordinator.sessionOf(client);
        ConsumerGroupHeartbeatApi api = UnansweredQuestions.consumerApi(coordinator);
        ConsumerGroupHeartbeatRequestData heartbeat = SampleRequests.heartbeat("m", epoch);

        // When
        Route route = api.route(OpenSession.request(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, heartbeat), session);

        // Then
        assertThat(((Route.Answer) route).message())
                .isCompletedWithValue(new ConsumerGroupHeartbeatResponseData()
                        .setErrorCode(expected.code())
                        .setErrorMessage("the reason"));
    }
}
