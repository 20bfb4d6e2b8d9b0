package io.muster.gateway.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.gateway.StandInBroker;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.upstream.UpstreamException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.HeartbeatResponse;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConnectionPoolTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final StandInBroker broker;
    private final BrokerClient network;
    private final ConnectionPool pool;

    ConnectionPoolTest() throws IOException {
        broker = new StandInBroker();
        network = new BrokerClient(new UpstreamConfig(List.of("127.0.0.1:1"), "test", Map.of()));
        pool = new ConnectionPool(network, new Node(0, "127.0.0.1", broker.port()), 1, 20_000, Duration.ofMillis(20));
        network.logIn();
        answerHeartbeats();
    }

    @AfterEach
    void stop() throws IOException {
        network.close();
        broker.speak();
        broker.close();
    }

    @Test
    void idleConnection_isClosed_andOpenedAgainWhenNeeded() throws Exception {
        // Given
        heartbeat(20_000);

        // When
        Awaitility.await().until(() -> broker.connections() == 0);

        // Then
        assertThat(heartbeat(20_000)).isInstanceOf(HeartbeatResponse.class);
    }

    @Test
    void request_withoutAnAnswerInTime_fails_andTheNextGoesOn() throws Exception {
        // Given
        broker.answers(ApiKeys.HEARTBEAT, request -> Optional.empty());
        assertThatThrownBy(() -> heartbeat(50)).hasCauseInstanceOf(UpstreamException.class);

        // When
        answerHeartbeats();

        // Then
        assertThat(heartbeat(20_000)).isInstanceOf(HeartbeatResponse.class);
    }

    @Test
    void refusedConnection_ofAColdPool_failsNobodyWhileAnotherIsOpening() throws Exception {
        // Given
        ConnectionPool cold = new ConnectionPool(network, new Node(0, "127.0.0.1", broker.port()), 4);
        List<CompletableFuture<BrokerConnection>> users = refuseOneOfTwo(cold);

        // When
        broker.speak();

        // Then
        assertThat(users).allSatisfy(user -> assertThat(user).succeedsWithin(TIMEOUT));
    }

    @Test
    void lastConnection_thatFailsToOpen_failsAllUsers_howeverManyCameMeanwhile() throws Exception {
        // Given
        ConnectionPool cold = new ConnectionPool(network, new Node(0, "127.0.0.1", broker.port()), 4);
        List<CompletableFuture<BrokerConnection>> users = new ArrayList<>(refuseOneOfTwo(cold));
        users.add(use(cold));

        // When
        broker.dropOneConnection();

        // Then
        assertThat(users)
                .allSatisfy(user -> assertThat(user)
                        .failsWithin(TIMEOUT)
                        .withThrowableThat()
                        .withMessageContaining("cannot be reached"));
    }

    private List<CompletableFuture<BrokerConnection>> refuseOneOfTwo(ConnectionPool cold) throws IOException {
        broker.silence();
        List<CompletableFuture<BrokerConnection>> users = List.of(use(cold), use(cold));
        Awaitility.await().until(() -> broker.connections() == 2);
        broker.dropOneConnection();
        awaitPoll();
        return users;
    }

    private CompletableFuture<BrokerConnection> use(ConnectionPool from) {
        CompletableFuture<BrokerConnection> user = CompletableFuture.completedFuture(from)
                .thenComposeAsync(same -> same.use(CompletableFuture::completedFuture), network);
        awaitPoll();
        return user;
    }

    /** The network polls its sockets between two rounds of tasks. */
    private void awaitPoll() {
        CompletableFuture<Void> polled = new CompletableFuture<>();
        network.execute(() -> network.execute(() -> polled.complete(null)));
        polled.join();
    }

    private void answerHeartbeats() {
        broker.answers(ApiKeys.HEARTBEAT, request -> Optional.of(new HeartbeatResponseData()));
    }

    private AbstractResponse heartbeat(int timeoutMillis) throws Exception {
        return CompletableFuture.completedFuture(new HeartbeatRequest.Builder(new HeartbeatRequestData()))
                .thenComposeAsync(request -> pool.call(request, timeoutMillis), network)
                .get(20, TimeUnit.SECONDS);
    }
}
