package io.muster.gateway.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.muster.gateway.StandInBroker;
import io.muster.gateway.channel.HostNames;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.support.Futures;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.HeartbeatResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BrokerClientTest {
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final StandInBroker broker = new StandInBroker();
    private final Node node = new Node(0, "127.0.0.1", broker.port());
    private final CountDownLatch nameServer = new CountDownLatch(1);
    private final AtomicInteger unanswered = new AtomicInteger();
    private final BrokerClient client = new BrokerClient(config(Map.of()), new HostNames(this::lookUp));
    private final BrokerCalls calls = new BrokerCalls(client, TIMEOUT_MILLIS);

    BrokerClientTest() throws IOException {
        answerHeartbeats();
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        broker.close();
    }

    @Test
    void call_toAPortThatNobodyListensOn_fails() {
        assertFails(heartbeat(calls, new Node(1, "127.0.0.1", 1)), "the broker at 127.0.0.1:1 cannot be reached");
    }

    @Test
    void call_thatIsNotAnsweredInTime_fails_andTheNextGoesOn() {
        // Given
        ignoreHeartbeats(broker);
        assertFails(calls.use(node, connection -> connection.call(request(), 50)), "did not answer Heartbeat");

        // When
        answerHeartbeats();

        // Then
        assertThat(heartbeat(calls, node)).succeedsWithin(LIMIT);
    }

    @Test
    void call_onAThrottledConnection_isSentAfterwards_howeverShortItsTimeout() {
        // Given
        throttleHeartbeats(500);

        // When
        var second = calls.use(
                node,
                connection -> connection.call(request(), TIMEOUT_MILLIS).thenCompose(throttled -> {
                    ignoreHeartbeats(broker);
                    return connection.call(request(), 50);
                }));

        // Then
        assertFails(second, "did not answer Heartbeat");
    }

    @Test
    void call_onAConnectionThatIsThrottledForLong_namesTheQuota_andMarksNoBrokerAsFailed() {
        // Given
        throttleHeartbeats(3_600_000);
        AtomicInteger asked = new AtomicInteger();

        // When
        var second = client.brokers().askAny(List.of(node, node), to -> {
            asked.incrementAndGet();
            return calls.use(
                    to,
                    connection -> connection
                            .call(request(), TIMEOUT_MILLIS)
                            .thenCompose(throttled -> connection.call(request(), TIMEOUT_MILLIS)));
        });

        // Then
        assertFails(second, "raise the quota");
        assertThat(asked).hasValue(1);
        assertThat(heartbeat(calls, node)).succeedsWithin(LIMIT);
    }

    @Test
    void hungBrokerAndSilentNameServer_holdUpNoOtherCall() throws IOException {
        try (StandInBroker hung = new StandInBroker()) {
            // Given
            ignoreHeartbeats(hung);
            Node hungNode = new Node(1, "127.0.0.1", hung.port());
            List<CompletableFuture<HeartbeatResponse>> stuck = Stream.of(
                            hungNode, hungNode, hungNode, new Node(2, "kafka.test", 1))
                    .map(to -> heartbeat(calls, to))
                    .toList();
            await().until(() -> unanswered.get() == 2);

            // Then
            assertThat(heartbeat(calls, node)).succeedsWithin(LIMIT);
            assertThat(new BrokerCalls(client, TIMEOUT_MILLIS).metadata(hungNode, List.of()))
                    .succeedsWithin(LIMIT);
            assertThat(stuck).noneMatch(CompletableFuture::isDone);
        }
    }

    @Test
    void call_thatQueuesForTooLong_isDropped_andMarksNoBrokerAsFailed() {
        // Given two users that hold both connections
        BrokerCalls dropping = new BrokerCalls(client, TIMEOUT_MILLIS, 0);
        Node bootstrap = client.brokers().bootstrap().get(0);
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        List<CompletableFuture<Boolean>> holders =
                List.of(dropping.use(bootstrap, held -> released), dropping.use(bootstrap, held -> released));
        AtomicInteger asked = new AtomicInteger();

        // When
        CompletableFuture<HeartbeatResponse> queued = client.brokers().askAny(List.of(bootstrap, node), to -> {
            asked.incrementAndGet();
            return heartbeat(dropping, to);
        });
        client.execute(() -> released.complete(true));

        // Then
        assertFails(queued, "have not yet answered earlier requests");
        assertThat(asked).hasValue(1);
        assertThat(Futures.all(holders)).succeedsWithin(LIMIT);
    }

    @Test
    void response_thatCannotBeParsed_failsItsCallAtOnce() {
        // Given a response of another API
        broker.answers(ApiKeys.METADATA, request -> Optional.of(new HeartbeatResponseData()));

        // Then
        assertFails(calls.metadata(node, List.of()), "was disconnected before it answered");
        assertThat(heartbeat(calls, node)).succeedsWithin(LIMIT);
    }

    @Test
    void server_thatAnnouncesAHugeResponse_isDisconnected() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<HeartbeatResponse> call =
                    heartbeat(calls, new Node(1, "127.0.0.1", server.getLocalPort()));
            try (Socket socket = server.accept()) {
                assertThat(socket.getInputStream().read()).isZero();

                // When
                socket.getOutputStream()
                        .write(ByteBuffer.allocate(4).putInt(Integer.MAX_VALUE).array());

                // Then
                assertFails(call, "cannot be reached");
            }
        }
    }

    @Test
    void newConnection_isClosedAfterItsUse() {
        assertThat(ClusterView.of(client, node)).succeedsWithin(LIMIT);

        await().until(() -> broker.connections() == 0);
    }

    @Test
    void close_failsTheCallsThatWait_andLaterOnes() {
        // Given
        ignoreHeartbeats(broker);
        CompletableFuture<HeartbeatResponse> waiting = heartbeat(calls, node);
        await().until(() -> unanswered.get() == 1);

        // When
        client.close();

        // Then
        assertFails(waiting, "the node is stopping");
        assertFails(heartbeat(calls, node), "the node is stopping");
        await().until(() -> broker.connections() == 0);
    }

    @Test
    void unusableProperties_failTheLoginAndEachCall_butNotTheConstructor() {
        try (BrokerClient unusable = new BrokerClient(config(Map.of("security.protocol", "nonsense")))) {
            assertFails(heartbeat(new BrokerCalls(unusable, TIMEOUT_MILLIS), node), "security.protocol");
            assertThatThrownBy(unusable::logIn)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith("upstream.properties: ");
        }
    }

    private static void assertFails(CompletableFuture<?> call, String message) {
        assertThat(call).failsWithin(LIMIT).withThrowableThat().withMessageContaining(message);
    }

    private void answerHeartbeats() {
        broker.answers(ApiKeys.HEARTBEAT, request -> Optional.of(new HeartbeatResponseData()));
    }

    private void throttleHeartbeats(int millis) {
        broker.answers(
                ApiKeys.HEARTBEAT, request -> Optional.of(new HeartbeatResponseData().setThrottleTimeMs(millis)));
    }

    private void ignoreHeartbeats(StandInBroker silent) {
        silent.answers(ApiKeys.HEARTBEAT, request -> {
            unanswered.incrementAndGet();
            return Optional.empty();
        });
    }

    private UpstreamConfig config(Map<String, String> properties) {
        return new UpstreamConfig(List.of("127.0.0.1:" + broker.port()), "test", properties);
    }

    /** Blocks until the client is closed. */
    private InetAddress[] lookUp(String host) throws UnknownHostException {
        try {
            nameServer.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new UnknownHostException(host);
    }

    private static CompletableFuture<HeartbeatResponse> heartbeat(BrokerCalls through, Node to) {
        return through.call(to, request(), HeartbeatResponse.class);
    }

    private static HeartbeatRequest.Builder request() {
        return new HeartbeatRequest.Builder(new HeartbeatRequestData());
    }
}
