package io.muster.gateway.broker.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.core.value.claim.OffsetsDigest;
import io.muster.gateway.StandInBroker;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.coordinator.OperationExecutor;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Where and in which order broker operations run, and that each of them is reported. */
class BrokerOperationExecutorTest {
    private static final BrokerOperation HEARTBEAT = new BrokerOperation.Heartbeat(new ClaimIdentity("m", 1));
    private static final BrokerOperation JOIN = new BrokerOperation.Join(60_000);

    private final BlockingQueue<BrokerOutcome> outcomes = new LinkedBlockingQueue<>();
    private final List<String> joined = new CopyOnWriteArrayList<>();
    private final Semaphore joinAnswers = new Semaphore(0);
    private final AtomicInteger lookups = new AtomicInteger();
    private final AtomicInteger describes = new AtomicInteger();
    private final AtomicBoolean givenUp = new AtomicBoolean();
    private final StandInBroker broker;
    private final BrokerClient client;

    BrokerOperationExecutorTest() throws IOException {
        broker = new StandInBroker();
        // The first bootstrap server is dead.
        client = new BrokerClient(
                new UpstreamConfig(List.of("127.0.0.1:1", "127.0.0.1:" + broker.port()), "test", Map.of()));
        coordinatorIs(1, broker.port());
        heartbeats(broker, Errors.NONE);
        broker.answers(ApiKeys.DESCRIBE_GROUPS, request -> {
            describes.incrementAndGet();
            return Optional.of(new DescribeGroupsResponseData()
                    .setGroups(request.body(DescribeGroupsRequestData.class).groups().stream()
                            .map(id -> new DescribedGroup()
                                    .setGroupId(id)
                                    .setGroupState("Dead")
                                    .setErrorCode(Errors.GROUP_ID_NOT_FOUND.code())
                                    .setErrorMessage("Group " + id + " not found."))
                            .toList()));
        });
        broker.answers(ApiKeys.JOIN_GROUP, request -> {
            joined.add(request.body(JoinGroupRequestData.class).groupId());
            joinAnswers.acquireUninterruptibly();
            return Optional.of(new JoinGroupResponseData().setMemberId("m").setSkipAssignment(true));
        });
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        joinAnswers.release(1_000);
        broker.close();
    }

    @Test
    void operation_ofADeadCoordinator_isUnavailable() throws Exception {
        // Given
        coordinatorIs(2, 1);
        try (BrokerOperationExecutor claims = claims(1)) {
            // When
            start(claims, "g", HEARTBEAT);

            // Then
            assertThat(next()).isEqualTo(new BrokerOutcome.Unavailable("the broker at 127.0.0.1:1 cannot be reached"));
        }
    }

    @Test
    void groupThatMoves_isTalkedAboutWithItsNewCoordinatorOnlyAfterItWasLookedUpAnew() throws Exception {
        // Given
        try (StandInBroker second = new StandInBroker();
                BrokerOperationExecutor claims = claims(1)) {
            start(claims, "g", HEARTBEAT);
            assertThat(next()).isInstanceOf(BrokerOutcome.HeartbeatOk.class);

            // When
            coordinatorIs(2, second.port());
            heartbeats(broker, Errors.NOT_COORDINATOR);
            heartbeats(second, Errors.NONE);

            // Then
            start(claims, "g", HEARTBEAT);
            assertThat(next()).isInstanceOf(BrokerOutcome.Unavailable.class);
            assertThat(second.connections()).isZero();
            start(claims, "g", HEARTBEAT);
            assertThat(next()).isInstanceOf(BrokerOutcome.HeartbeatOk.class);
        }
    }

    @Test
    void firstJoins_runTogetherUpToTheLimit_andHoldUpNothingElse() throws Exception {
        try (BrokerOperationExecutor claims = claims(100)) {
            // When
            IntStream.range(0, 150).forEach(i -> start(claims, "g" + i, JOIN));
            awaitJoins(100);
            start(claims, "other", HEARTBEAT);

            // Then
            assertThat(next()).isInstanceOf(BrokerOutcome.HeartbeatOk.class);
            assertThat(joined).hasSize(100);
            joinAnswers.release(150);
            awaitOutcomes(150);
            assertThat(outcomes).hasOnlyElementsOfType(BrokerOutcome.Joined.class);
        }
    }

    @Test
    void joins_thatAreGivenUpWhileTheyWait_areNeverSent() {
        // Given
        try (BrokerOperationExecutor claims = claims(1)) {
            IntStream.range(0, 20).forEach(i -> start(claims, "g" + i, JOIN));
            awaitJoins(1);

            // When
            givenUp.set(true);
            joinAnswers.release();

            // Then
            awaitOutcomes(20);
            assertThat(joined).containsExactly("g0");
        }
    }

    @Test
    void vacantGroups_areReportedBeforeTheirTurn_andAPrioritizedOneOvertakes() {
        // Given
        try (BrokerOperationExecutor claims = claims(2)) {
            IntStream.range(0, 20).forEach(i -> start(claims, "g" + i, new BrokerOperation.Join(60_000, true)));
            awaitOutcomes(20);
            awaitJoins(1);

            // When
            start(claims, "g7", new BrokerOperation.Prioritize());

            // Then
            awaitJoins(2);
            assertThat(joined).containsExactly("g0", "g7");
            assertThat(outcomes).containsOnly(new BrokerOutcome.Vacant(OffsetsDigest.EMPTY));
        }
    }

    @Test
    void join_whoseOffsetsCannotBeRead_stillReportsItsIdentity() throws InterruptedException {
        // Given
        broker.answers(ApiKeys.OFFSET_FETCH, request -> {
            throw new IOException("the connection breaks");
        });
        joinAnswers.release();
        try (BrokerOperationExecutor claims = claims(1)) {
            // When
            start(claims, "g", new BrokerOperation.Join(60_000, true));

            // Then
            assertThat(next()).isInstanceOf(BrokerOutcome.Vacant.class);
            assertThat(next())
                    .isInstanceOfSatisfying(
                            BrokerOutcome.Joined.class,
                            outcome -> assertThat(outcome.offsets()).isEqualTo(OffsetsDigest.UNKNOWN));
        }
    }

    @Test
    void claims_ofAHundredGroups_doNotWaitByDefault() {
        try (BrokerOperationExecutor claims = claims(500)) {
            IntStream.range(0, 100).forEach(i -> start(claims, "g" + i, new BrokerOperation.Join(60_000, true)));

            awaitJoins(100);
        }
    }

    @Test
    void claims_ofABurst_leaveHalfOfTheConnectionsToPrioritizedOnes() {
        // Given
        try (BrokerOperationExecutor claims = claims(64)) {
            IntStream.range(0, 40).forEach(i -> start(claims, "g" + i, new BrokerOperation.Join(60_000, true)));
            awaitOutcomes(40);
            awaitJoins(32);

            // When
            start(claims, "g39", new BrokerOperation.Prioritize());

            // Then
            awaitJoins(33);
            assertThat(joined).endsWith("g39");
        }
    }

    @Test
    void descriptions_thatAreDueTogether_shareRequests() {
        try (BrokerOperationExecutor claims = claims(1)) {
            // When
            IntStream.range(0, 2_000)
                    .forEach(i -> start(claims, "g" + i, new BrokerOperation.CheckExistence(0, false)));

            // Then
            awaitOutcomes(2_000);
            assertThat(outcomes).containsOnly(new BrokerOutcome.Absent());
            assertThat(lookups).hasValueLessThan(200);
            assertThat(describes).hasValueLessThan(200);
        }
    }

    @Test
    void close_endsWhatRunsAndWhatComesLater() {
        // Given
        BrokerOperationExecutor claims = claims(1);
        start(claims, "g", JOIN);
        awaitJoins(1);

        // When
        claims.close();
        start(claims, "g", HEARTBEAT);

        // Then
        assertThat(outcomes).hasSize(2).hasOnlyElementsOfType(BrokerOutcome.Unavailable.class);
    }

    private BrokerOperationExecutor claims(int joinConnections) {
        return new BrokerOperationExecutor(client, joinConnections);
    }

    private void start(BrokerOperationExecutor claims, String groupId, BrokerOperation operation) {
        claims.start(new OperationExecutor.Task(groupId, operation, ClaimMarks.NONE), givenUp::get, outcomes::add);
    }

    private @Nullable BrokerOutcome next() throws InterruptedException {
        return outcomes.poll(20, TimeUnit.SECONDS);
    }

    private void awaitJoins(int count) {
        Awaitility.await().untilAsserted(() -> assertThat(joined).hasSize(count));
    }

    private void awaitOutcomes(int count) {
        Awaitility.await().untilAsserted(() -> assertThat(outcomes).hasSize(count));
    }

    private void coordinatorIs(int brokerId, int port) {
        broker.answers(ApiKeys.FIND_COORDINATOR, request -> {
            lookups.incrementAndGet();
            Node node = new Node(brokerId, "127.0.0.1", port);
            return Optional.of(new FindCoordinatorResponseData()
                    .setCoordinators(request.body(FindCoordinatorRequestData.class).coordinatorKeys().stream()
                            .map(id -> FindCoordinatorResponse.prepareCoordinatorResponse(Errors.NONE, id, node))
                            .toList()));
        });
    }

    private static void heartbeats(StandInBroker broker, Errors error) {
        broker.answers(
                ApiKeys.HEARTBEAT, request -> Optional.of(new HeartbeatResponseData().setErrorCode(error.code())));
    }
}
