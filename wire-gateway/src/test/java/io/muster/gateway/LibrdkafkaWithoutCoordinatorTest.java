package io.muster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Command;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import java.io.IOException;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** librdkafka keeps its commits in order only while it has no coordinator, so it gets none that cannot store them (ADR 11). */
final class LibrdkafkaWithoutCoordinatorTest {
    private static final String LIBRDKAFKA = "librdkafka";
    private static final String JAVA = "apache-kafka-java";
    private static final int NONE = -1;

    private final Queue<Command> commands = new ConcurrentLinkedQueue<>();
    private volatile Response ofLeader = new Response.Done();
    private final NoGroups groups = new NoGroups() {
        @Override
        public CompletableFuture<Response> submit(Command command) {
            commands.add(command);
            return CompletableFuture.completedFuture(ofLeader);
        }

        @Override
        public boolean owns(String groupId) {
            return groupId.equals("musters");
        }
    };
    private StandInBroker other;
    private StandInBroker coordinator;
    private OpenGateway gateway;

    @BeforeEach
    void start() throws Exception {
        other = new StandInBroker();
        coordinator = new StandInBroker();
        other.names(1, coordinator.port());
        coordinator.names(0, other.port());
        coordinator.names(1, coordinator.port());
        brokersAnswer(new FindCoordinatorResponseData()
                .setNodeId(1)
                .setHost("127.0.0.1")
                .setPort(coordinator.port()));
        gateway = OpenGateway.before(other, groups, UnaryOperator.identity());
    }

    @AfterEach
    void stop() throws IOException {
        coordinator.speak();
        gateway.close();
        other.close();
        coordinator.close();
    }

    @Test
    void liveCoordinator_isNamed_andNoSessionIsRenewed() throws IOException {
        assertThat(lookUp(LIBRDKAFKA, "musters")).isOne();
        assertThat(commands).isEmpty();
    }

    @Test
    void connection_endsWithItsBroker_andNoNewOneIsServed() throws IOException {
        try (RawClient librdkafka = connect(1, LIBRDKAFKA);
                RawClient java = connect(1, JAVA)) {
            librdkafka.receive();
            java.receive();

            // When
            coordinator.close();

            // Then
            assertThat(librdkafka.isClosed()).isTrue();
            assertThat(lookUp(java, "musters")).isNotEqualTo(NONE);
        }
        // For a moment, the port closes every new connection.
        Awaitility.await().ignoreExceptions().until(() -> {
            try (RawClient java = connect(1, JAVA)) {
                return !java.isClosed();
            }
        });
        try (RawClient librdkafka = connect(1, LIBRDKAFKA)) {
            assertThat(librdkafka.isClosed()).isTrue();
        }
    }

    @Test
    void deadCoordinator_thatTheBrokersStillName_isRefused() throws IOException {
        coordinator.close();

        assertRefusedSoon();
    }

    @Test
    void hungCoordinator_isStillNamed_andTheSessionsAreRenewed() {
        coordinator.silence();

        Awaitility.await().untilAsserted(() -> {
            assertThat(lookUp(LIBRDKAFKA, "musters")).isOne();
            assertThat(commands).containsOnly(new GroupCommand.RenewSessions("musters"));
        });
    }

    @Test
    void missingCoordinator_isReplacedOnlyForOtherClients() throws IOException {
        brokersHaveNoCoordinator();

        assertThat(lookUp(JAVA, "musters")).isZero();
        assertThat(lookUp(LIBRDKAFKA, "of-the-brokers")).isEqualTo(NONE);
        assertThat(commands).isEmpty();
        assertThat(lookUp("renamed-library", "musters")).isEqualTo(NONE);
        assertRefusedSoon();
    }

    @Test
    void sessions_thatTheLeaderDoesNotRenew_keepASubstitute() throws IOException {
        ofLeader = new Response.Refused(GroupError.COORDINATOR_NOT_AVAILABLE, "unknown command");

        coordinator.close();
        Awaitility.await().until(() -> lookUp(LIBRDKAFKA, "musters") == 0);

        brokersHaveNoCoordinator();
        assertThat(lookUp(LIBRDKAFKA, "musters")).isZero();
    }

    @Test
    void lastBroker_thatDies_isReported_soThatTheLeadersHoldTheSessions() throws IOException {
        coordinator.close();
        other.close();

        Awaitility.await().until(() -> {
            try (RawClient client = connect(0, LIBRDKAFKA)) {
                return client.isClosed() && !gateway.gateway().isUpstreamReachable();
            }
        });
    }

    private void assertRefusedSoon() {
        Awaitility.await().until(() -> lookUp(LIBRDKAFKA, "musters") == NONE);
        assertThat(commands).containsOnly(new GroupCommand.RenewSessions("musters"));
    }

    private void brokersHaveNoCoordinator() {
        brokersAnswer(new FindCoordinatorResponseData()
                .setErrorCode(Errors.COORDINATOR_NOT_AVAILABLE.code())
                .setNodeId(NONE));
    }

    private void brokersAnswer(FindCoordinatorResponseData answer) {
        other.answers(ApiKeys.FIND_COORDINATOR, request -> Optional.of(answer));
    }

    private int lookUp(String software, String groupId) throws IOException {
        try (RawClient client = connect(0, software)) {
            client.receive();
            return lookUp(client, groupId);
        }
    }

    private static int lookUp(RawClient client, String groupId) throws IOException {
        client.send(ApiKeys.FIND_COORDINATOR, 2, 2, new FindCoordinatorRequestData().setKey(groupId));
        return ((FindCoordinatorResponseData) client.receive(ApiKeys.FIND_COORDINATOR, 2)).nodeId();
    }

    private RawClient connect(int brokerId, String software) throws IOException {
        return new RawClient(gateway.port(brokerId))
                .send(ApiKeys.API_VERSIONS, 3, 1, SampleRequests.software(software, "1"));
    }
}
