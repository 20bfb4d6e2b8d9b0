package io.muster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.CommitCommand;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.value.claim.ClaimIdentity;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** A commit waits for its admission, and a heartbeat's response waits behind it. */
final class EarlyRefusalTest {
    private final HeldGroups groups = new HeldGroups();
    private final AtomicInteger stored = new AtomicInteger();

    @Test
    void commit_thatWasRefusedForAHeartbeat_neverReachesTheBroker() throws Exception {
        try (StandInBroker broker = new StandInBroker();
                OpenGateway gateway = OpenGateway.before(broker, groups, UnaryOperator.identity());
                RawClient client = new RawClient(gateway.port(0))) {
            // Given
            teach(broker);
            client.send(ApiKeys.API_VERSIONS, 3, 1, librdkafka()).receive();
            client.send(ApiKeys.OFFSET_COMMIT, 9, 2, SampleRequests.commit("a", 1, 10))
                    .send(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, 3, heartbeat());
            groups.answer(
                    ConsumerHeartbeat.class, new Response.ConsumerHeartbeatResponse("a", 1, 1_000, null, List.of()));
            OffsetCommitResponseData refusal = (OffsetCommitResponseData) client.receive(ApiKeys.OFFSET_COMMIT, 9);
            assertThat(refusal.topics().get(0).partitions().get(0).errorCode())
                    .isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS.code());
            assertThat(((ConsumerGroupHeartbeatResponseData) client.receive(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1))
                            .errorCode())
                    .isZero();

            // When
            groups.answer(CommitCommand.Admit.class, new Response.CommitAdmitted(new ClaimIdentity("claim", 1)));

            // Then
            groups.await(CommitCommand.Settled.class);
            assertThat(stored).hasValue(0);
        }
    }

    private void teach(StandInBroker broker) {
        broker.allowsGroups();
        broker.answers(ApiKeys.OFFSET_COMMIT, request -> {
            stored.incrementAndGet();
            return Optional.of(new OffsetCommitResponseData());
        });
    }

    /** Its heartbeats are due after a second. */
    private static ApiVersionsRequestData librdkafka() {
        return SampleRequests.software("librdkafka", "2");
    }

    private static ConsumerGroupHeartbeatRequestData heartbeat() {
        return SampleRequests.heartbeat("a", 1).setSubscribedTopicNames(List.of());
    }
}
