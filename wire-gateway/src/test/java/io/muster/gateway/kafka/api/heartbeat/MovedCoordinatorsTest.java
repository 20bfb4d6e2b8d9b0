package io.muster.gateway.kafka.api.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.collection.Partitions;
import io.muster.core.message.Command;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.Response;
import io.muster.gateway.SampleRequests;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.LiveBrokers;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.GroupOwner;
import io.muster.gateway.kafka.api.OpenSession;
import io.muster.gateway.message.MalformedRequestException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class MovedCoordinatorsTest {
    private final OneMember coordinator = new OneMember();
    private final Session session = new Session(coordinator);
    private final Set<Integer> silent = new HashSet<>();
    private MovedCoordinators api = before(2);

    @Test
    void quietHeartbeats_askTheBrokerNothing_andLearnOfAMoveWithTheirPermission() throws MalformedRequestException {
        // Given
        assertThat(send(SampleRequests.join("m"))).isEqualTo(Errors.NONE);
        session.asked.clear();
        session.coordinatorId = 1;
        assertThat(send(keepAlive())).isEqualTo(Errors.NONE);
        assertThat(session.asked).isEmpty();

        // When
        session.thread.advance(Duration.ofMinutes(1));

        // Then
        assertThat(send(keepAlive())).isEqualTo(Errors.NOT_COORDINATOR);
        assertThat(coordinator.renewals).isEqualTo(3);
    }

    @Test
    void heartbeat_thatBringsAnAssignment_learnsOfAMoveAtOnce() throws MalformedRequestException {
        // Given
        send(SampleRequests.join("m"));
        coordinator.epoch++;
        assertThat(send(keepAlive())).isEqualTo(Errors.NONE);

        // When
        session.coordinatorId = 1;

        // Then
        assertThat(send(keepAlive())).isEqualTo(Errors.NOT_COORDINATOR);
    }

    @Test
    void fullHeartbeat_learnsOfAMove_butNeverLosesANewEpoch() throws MalformedRequestException {
        // Given
        session.coordinatorId = 1;

        // Then
        assertThat(send(SampleRequests.join("m"))).isEqualTo(Errors.NONE);
        assertThat(send(SampleRequests.join("m").setMemberEpoch(3))).isEqualTo(Errors.NOT_COORDINATOR);
        coordinator.epoch++;
        assertThat(send(SampleRequests.join("m").setMemberEpoch(3))).isEqualTo(Errors.NONE);
    }

    @Test
    void member_stays_whileTheCoordinatorIsSilentOrMissing() throws MalformedRequestException {
        // Given
        api = before(3);
        silent.add(1);

        for (int coordinatorId : List.of(1, -1)) {
            // When
            session.coordinatorId = coordinatorId;

            // Then
            assertThat(send(SampleRequests.join("m").setMemberEpoch(3))).isEqualTo(Errors.NONE);
        }
    }

    @Test
    void assignment_isDelivered_ifTheBrokerDoesNotAnswer() throws MalformedRequestException {
        // Given
        send(SampleRequests.join("m"));
        coordinator.epoch++;

        // When
        session.answers = false;

        // Then
        assertThat(send(keepAlive())).isEqualTo(Errors.NONE);
    }

    @Test
    void onlyBroker_isNotAskedForTheCoordinator() throws MalformedRequestException {
        // Given
        api = before(1);
        send(SampleRequests.join("m"));
        coordinator.epoch++;

        // Then
        assertThat(send(keepAlive())).isEqualTo(Errors.NONE);
        assertThat(session.asked).doesNotContain(ApiKeys.FIND_COORDINATOR);
    }

    private MovedCoordinators before(int brokerCount) {
        return new MovedCoordinators(
                UnansweredQuestions.consumerApi(coordinator),
                new LiveBrokers(OpenSession.brokers(brokerCount), silent::contains));
    }

    private Errors send(ConsumerGroupHeartbeatRequestData heartbeat) throws MalformedRequestException {
        Route route = api.route(OpenSession.request(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, heartbeat), session);
        CompletableFuture<ApiMessage> answer = ((Route.Answer) route).message();
        if (!answer.isDone()) {
            session.thread.advance(Duration.ofMillis(500));
        }
        return Errors.forCode(((ConsumerGroupHeartbeatResponseData) answer.join()).errorCode());
    }

    private static ConsumerGroupHeartbeatRequestData keepAlive() {
        return SampleRequests.heartbeat("m", 3);
    }

    /** Sends an assignment with every new epoch. */
    private static final class OneMember extends GroupOwner {
        private int epoch = 3;
        private int renewals;

        @Override
        public CompletableFuture<Response> submit(Command command) {
            renewals++;
            boolean changed = ((ConsumerHeartbeat) command).memberEpoch() != epoch;
            return CompletableFuture.completedFuture(new Response.ConsumerHeartbeatResponse(
                    "m", epoch, 5_000, changed ? Partitions.none() : null, List.of()));
        }
    }

    /** A connection to broker 0. */
    private static final class Session extends OpenSession {
        private final List<ApiKeys> asked = new ArrayList<>();
        private int coordinatorId;
        private boolean answers = true;

        Session(Coordinator coordinator) {
            super(coordinator);
        }

        @Override
        public CompletableFuture<ApiMessage> call(ApiKeys key, short version, ApiMessage request) {
            asked.add(key);
            if (!answers) {
                return new CompletableFuture<>();
            }
            Errors probe = coordinatorId == 0 ? Errors.UNKNOWN_MEMBER_ID : Errors.NOT_COORDINATOR;
            Errors lookup = coordinatorId < 0 ? Errors.COORDINATOR_NOT_AVAILABLE : Errors.NONE;
            return CompletableFuture.completedFuture(
                    key == ApiKeys.HEARTBEAT
                            ? new HeartbeatResponseData().setErrorCode(probe.code())
                            : new FindCoordinatorResponseData()
                                    .setCoordinators(List.of(new FindCoordinatorResponseData.Coordinator()
                                            .setKey("g")
                                            .setNodeId(coordinatorId)
                                            .setErrorCode(lookup.code()))));
        }
    }
}
