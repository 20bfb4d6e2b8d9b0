package io.muster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.CommitCommand;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.Response;
import io.muster.gateway.config.ConnectionLimits;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A librdkafka member whose commit is delayed keeps its coordinator, because it then repeats its commits in order (ADR 11). */
@SuppressWarnings("try")
final class DelayedLibrdkafkaTest {
    private final HeldGroups groups = new HeldGroups();
    private StandInBroker broker;
    private OpenGateway gateway;
    private RawClient client;

    @BeforeEach
    void connectAMember() throws Exception {
        broker = new StandInBroker();
        broker.answers(ApiKeys.HEARTBEAT, request -> Optional.of(new HeartbeatResponseData()));
        gateway = OpenGateway.before(broker, groups, UnaryOperator.identity());
        client = new RawClient(gateway.port(0));
        client.send(ApiKeys.API_VERSIONS, 3, 1, SampleRequests.software("librdkafka", "2"))
                .receive();
        acceptedHeartbeat(1);
        client.receive();
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        gateway.advance(ConnectionLimits.defaults().timeouts().staleAfter().multipliedBy(2));
        gateway.close();
        broker.close();
    }

    @Test
    void commit_thatHoldsUpAHeartbeat_losesTheCoordinatorOnlyTheSecondTime() throws IOException {
        commit();
        acceptedHeartbeat(2);
        assertThat(errorOfCommit()).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        client.receive();

        commit();
        acceptedHeartbeat(3);
        assertThat(errorOfCommit()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    void commit_behindAHeartbeatThatAnotherHoldsUp_isRefusedToo() throws IOException {
        commit();
        heartbeat(2);
        commit();
        accept(2);

        assertThat(errorOfCommit()).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        client.receive();
        assertThat(errorOfCommit()).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);
    }

    @Test
    void leave_thatWaitedThroughAPause_shortensTheSession() throws IOException {
        try (HeldLoops paused = pause()) {
            heartbeat(ConsumerHeartbeat.LEAVE_EPOCH);
        }

        groups.await(GroupCommand.ShortenSession.class);
        assertThat(groups.received(ConsumerHeartbeat.class)).hasSize(1);
    }

    @Test
    void requests_thatWaitedThroughAPause_areRefusedWithoutAReset() throws IOException {
        try (HeldLoops paused = pause()) {
            commit();
            heartbeat(2);
        }

        assertThat(errorOfCommit()).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        var response = (ConsumerGroupHeartbeatResponseData) client.receive(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1);
        assertThat(Errors.forCode(response.errorCode())).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(groups.received(CommitCommand.Admit.class)).isEmpty();
        assertThat(groups.received(ConsumerHeartbeat.class)).hasSize(1);
    }

    @Test
    void otherRequest_thatWaitedThroughAPause_resetsTheConnection() throws IOException {
        try (HeldLoops paused = pause()) {
            client.send(ApiKeys.END_TXN, 3, 2, new EndTxnRequestData().setTransactionalId("t"));
        }

        assertThat(client.isClosed()).isTrue();
        gateway.awaitMetric(1, "client.abandoned.connections");
    }

    private HeldLoops pause() {
        HeldLoops paused = new HeldLoops(gateway.gateway().loops());
        gateway.advance(ConnectionLimits.defaults().timeouts().staleAfter().plusMillis(1));
        return paused;
    }

    private void commit() throws IOException {
        client.send(ApiKeys.OFFSET_COMMIT, 9, 2, SampleRequests.commit("m", 1, 0));
    }

    private Errors errorOfCommit() throws IOException {
        var response = (OffsetCommitResponseData) client.receive(ApiKeys.OFFSET_COMMIT, 9);
        return Errors.forCode(response.topics().get(0).partitions().get(0).errorCode());
    }

    private void heartbeat(int epoch) throws IOException {
        client.send(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, 3, SampleRequests.heartbeat("m", epoch));
    }

    private void acceptedHeartbeat(int epoch) throws IOException {
        heartbeat(epoch);
        accept(epoch);
    }

    private void accept(int epoch) {
        groups.answer(
                ConsumerHeartbeat.class,
                heartbeat -> heartbeat.memberEpoch() == epoch,
                new Response.ConsumerHeartbeatResponse("m", epoch, 1_000, null, List.of()));
    }
}
