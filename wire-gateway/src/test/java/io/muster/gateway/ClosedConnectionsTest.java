package io.muster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.GroupCommand.ConnectionClosed;
import io.muster.core.message.GroupCommand.ShortenSession;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.gateway.config.ConnectionLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.protocol.ApiKeys;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which ends of a member's connection the gateway reports to the coordinator. */
@SuppressWarnings("try")
final class ClosedConnectionsTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final int EPOCH = 3;

    private final HeldGroups groups = new HeldGroups();
    private StandInBroker broker;
    private OpenGateway gateway;
    private Socket socket;
    private RawClient client;

    @BeforeEach
    void connectAMember() throws Exception {
        broker = new StandInBroker();
        broker.allowsGroups();
        gateway = OpenGateway.before(broker, groups, UnaryOperator.identity());
        socket = new Socket(InetAddress.getLoopbackAddress(), gateway.port(0));
        client = new RawClient(socket);
        send(EPOCH);
        answer(EPOCH);
        client.receive();
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        gateway.close();
        broker.close();
    }

    @ParameterizedTest(name = "by a reset: {0}")
    @ValueSource(booleans = {false, true})
    void close_byTheClient_isReportedWithTheConnectionOfItsHeartbeats(boolean resets) throws IOException {
        // When
        socket.setSoLinger(resets, 0);
        client.close();

        // Then
        groups.await(ConnectionClosed.class);
        String connectionId =
                groups.received(ConsumerHeartbeat.class).get(0).connection().id();
        assertThat(reportsInTheEnd())
                .extracting(report -> List.of(
                        report.groupId(), report.memberId(), report.connection().id()))
                .containsExactly(List.of("g", "m", connectionId));
    }

    @Test
    void close_afterALeave_isNotReported() throws IOException {
        // When
        send(ConsumerHeartbeat.LEAVE_EPOCH);
        client.close();
        answer(ConsumerHeartbeat.LEAVE_EPOCH);

        // Then
        assertThat(reportsInTheEnd()).isEmpty();
    }

    @ParameterizedTest(name = "after another heartbeat: {0}")
    @ValueSource(booleans = {false, true})
    void close_afterACoordinatorError_isReportedOnlyAfterAnotherHeartbeat(boolean recovers) throws IOException {
        // Given
        send(EPOCH + 1);
        groups.answer(
                ConsumerHeartbeat.class,
                heartbeat -> heartbeat.memberEpoch() == EPOCH + 1,
                new Response.Refused(GroupError.COORDINATOR_NOT_AVAILABLE, "no leader"));
        client.receive();
        if (recovers) {
            send(EPOCH + 2);
            answer(EPOCH + 2);
            client.receive();
        }

        // When
        client.close();

        // Then
        assertThat(reportsInTheEnd()).hasSize(recovers ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"librdkafka, false, 1", "librdkafka, true, 0", "apache-kafka-java, false, 0"})
    void close_afterNothingButAJoin_shortensLibrdkafkasSession(String name, boolean goesOn, int shortened)
            throws IOException {
        // Given
        joinAs(name);
        answer(ConsumerHeartbeat.JOIN_EPOCH);
        client.receive();
        if (goesOn) {
            send(EPOCH + 1);
            answer(EPOCH + 1);
            client.receive();
        }

        // When
        client.close();

        // Then
        reportsInTheEnd();
        assertThat(groups.received(ShortenSession.class)).hasSize(shortened);
    }

    @Test
    void close_longBeforeTheJoinIsAnswered_shortensLibrdkafkasSession() throws IOException {
        // Given
        joinAs("librdkafka");
        client.close();
        Awaitility.await().atMost(LIMIT).until(() -> {
            gateway.advance(Duration.ofMillis(500));
            return gateway.gateway().abandonedConnections() > 0;
        });

        // When
        answer(ConsumerHeartbeat.JOIN_EPOCH);

        // Then
        groups.await(ShortenSession.class);
        assertThat(groups.received(ShortenSession.class))
                .extracting(ShortenSession::memberId)
                .containsExactly("m");
    }

    private void joinAs(String name) throws IOException {
        client.send(ApiKeys.API_VERSIONS, 3, 1, SampleRequests.software(name, "2"))
                .receive();
        send(ConsumerHeartbeat.JOIN_EPOCH);
        groups.await(ConsumerHeartbeat.class, ConsumerHeartbeat::joins);
    }

    @Test
    void close_byTheGateway_isNotReported() throws IOException {
        // When
        client.send(new byte[] {-1, -1, -1, -1});

        // Then
        assertThat(client.isClosed()).isTrue();
        assertThat(reportsInTheEnd()).isEmpty();
    }

    @Test
    void close_atAStoppingGateway_isNotReported() throws IOException {
        // Given a connection that stays open for its answer
        send(EPOCH + 1);
        groups.await(ConsumerHeartbeat.class, heartbeat -> heartbeat.memberEpoch() == EPOCH + 1);
        gateway.gateway().drain(Duration.ZERO);

        // When
        client.close();
        answer(EPOCH + 1);

        // Then
        assertThat(reportsInTheEnd()).isEmpty();
    }

    @Test
    void stoppingGateway_leavesAMemberTimeToMoveItsOtherConnections() throws IOException {
        long startNanos = System.nanoTime();

        gateway.gateway().drain(LIMIT);

        assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThan(Duration.ofSeconds(1));
        assertThat(client.isClosed()).isTrue();
    }

    @Test
    void close_whileTheGatewayHangs_isNotReported() throws IOException {
        // When
        try (HeldLoops paused = new HeldLoops(gateway.gateway().loops())) {
            client.close();
            gateway.advance(ConnectionLimits.defaults().timeouts().staleAfter().plusMillis(1));
        }

        // Then
        assertThat(reportsInTheEnd()).isEmpty();
    }

    private List<ConnectionClosed> reportsInTheEnd() {
        Awaitility.await().atMost(LIMIT).until(() -> gateway.gateway().unfinishedConnections() == 0);
        return groups.received(ConnectionClosed.class);
    }

    private void send(int epoch) throws IOException {
        client.send(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, epoch, SampleRequests.heartbeat("m", epoch));
    }

    private void answer(int epoch) {
        groups.answer(
                ConsumerHeartbeat.class,
                heartbeat -> heartbeat.memberEpoch() == epoch,
                new Response.ConsumerHeartbeatResponse("m", epoch, 1_000, null, List.of()));
    }
}
