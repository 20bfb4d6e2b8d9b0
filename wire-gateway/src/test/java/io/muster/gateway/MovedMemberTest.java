package io.muster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.collection.Partitions;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.Response;
import io.muster.core.value.claim.ClaimIdentity;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** A roll of the brokers must not cost a fence for each group. */
final class MovedMemberTest {
    private static final OffsetCommitRequestData COMMIT = SampleRequests.commit("m", 1, 0);

    private final HeldGroups groups = new HeldGroups();

    @Test
    void standingAdmission_isSettled_whenItsClientIsSentToAnotherCoordinator() throws Exception {
        try (StandInBroker broker = new StandInBroker();
                OpenGateway gateway = OpenGateway.before(broker, groups, UnaryOperator.identity());
                RawClient client = new RawClient(gateway.port(0))) {
            // Given
            broker.answers(ApiKeys.HEARTBEAT, request -> Optional.of(new HeartbeatResponseData()));
            broker.answers(
                    ApiKeys.OFFSET_COMMIT,
                    request -> Optional.of(OffsetCommitRequest.getErrorResponse(COMMIT, Errors.NOT_COORDINATOR)));
            client.send(ApiKeys.OFFSET_COMMIT, 9, 1, COMMIT);
            Awaitility.await()
                    .until(() -> !groups.received(CommitCommand.Admit.class).isEmpty());

            // When
            groups.answer(
                    CommitCommand.Admit.class,
                    new Response.CommitAdmitted(
                            new ClaimIdentity("claim", 1),
                            Set.of(),
                            Partitions.none(),
                            Set.of(new CommitCommand.TopicPartition("t", 0)),
                            false));

            // Then
            Awaitility.await()
                    .untilAsserted(() -> assertThat(groups.received(CommitCommand.Settled.class))
                            .hasSize(1));
            assertThat(gateway.gateway().unfinishedConnections()).isPositive();
        }
    }
}
