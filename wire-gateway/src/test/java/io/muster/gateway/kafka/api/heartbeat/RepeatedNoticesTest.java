package io.muster.gateway.kafka.api.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Response;
import io.muster.core.message.Response.StreamsStatus;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.OpenSession;
import io.muster.gateway.message.ClientSoftware;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Streams logs a warning for each response with a status. */
class RepeatedNoticesTest {
    private static final int INTERVAL_MILLIS = 500;

    @ParameterizedTest
    @CsvSource({
        "JAVA,  STALE_TOPOLOGY,       2",
        "JAVA,  MISSING_CLIENT_TAGS,  2",
        "JAVA,  ASSIGNMENT_DELAYED,   20",
        "JAVA,  SHUTDOWN_APPLICATION, 20",
        "OTHER, STALE_TOPOLOGY,       20"
    })
    void status_thatTheClientOnlyLogs_comesOnceInFiveSeconds(
            ClientSoftware client, StreamsStatus.Code code, int expected) throws MalformedRequestException {
        // Given
        Response answer = Response.StreamsHeartbeatResponse.left("m", 3)
                .withHeartbeatInterval(INTERVAL_MILLIS)
                .withStatus(List.of(new StreamsStatus(code, "the detail")));
        FixedAnswer coordinator = new FixedAnswer(answer);
        OpenSession session = coordinator.sessionOf(client);
        StreamsGroupHeartbeatApi api = new StreamsGroupHeartbeatApi(UnansweredQuestions.pipeline(coordinator));

        // When
        int withStatus = 0;
        for (long i = 0; i < 20; i++) {
            Route route =
                    api.route(heartbeat(Duration.ofMillis(i * INTERVAL_MILLIS).plusMinutes(1)), session);
            var response = (StreamsGroupHeartbeatResponseData)
                    ((Route.Answer) route).message().getNow(null);
            withStatus += response.status().size();
        }

        // Then
        assertThat(withStatus).isEqualTo(expected);
    }

    private static KafkaRequest heartbeat(Duration deadline) throws MalformedRequestException {
        ApiMessage body = new StreamsGroupHeartbeatRequestData()
                .setGroupId("g")
                .setMemberId("m")
                .setMemberEpoch(3);
        return OpenSession.request(ApiKeys.STREAMS_GROUP_HEARTBEAT, 0, body, deadline.toNanos());
    }
}
