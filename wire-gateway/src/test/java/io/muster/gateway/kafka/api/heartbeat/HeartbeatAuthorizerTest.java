package io.muster.gateway.kafka.api.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.limit.RefusalCause;
import io.muster.core.message.Command;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.core.value.member.ClientInfo;
import io.muster.gateway.SampleRequests;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.GroupOwner;
import io.muster.gateway.kafka.api.OpenSession;
import io.muster.gateway.kafka.api.common.Answers;
import io.muster.gateway.kafka.permissions.RememberedMembers;
import io.muster.gateway.message.KafkaFrames;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class HeartbeatAuthorizerTest {
    private final RecordingCoordinator coordinator = new RecordingCoordinator();
    private final ConsumerGroupHeartbeatApi api = UnansweredQuestions.consumerApi(coordinator);
    private final Session session = new Session(coordinator);

    static List<Supplier<IOException>> unknown() {
        return List.of(
                () -> new ConnectException("nobody is there"),
                () -> new IOException("upstream closed the connection"),
                () -> new IOException(new TimeoutException("behind a long poll")));
    }

    @ParameterizedTest
    @MethodSource("unknown")
    void heartbeat_ofAConnectionThatWasNeverAllowed_isRefusedAndReachesNobody(Supplier<IOException> failure)
            throws MalformedRequestException {
        // Given
        session.failure = failure;

        // Then
        assertThat(send(session, join())).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(send(session, keepAlive())).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(send(session, full())).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(send(session, leave())).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(coordinator.received).isEmpty();
    }

    @Test
    void heartbeat_behindALongPoll_isRefusedInTimeAndReachesNobody() throws MalformedRequestException {
        // Given
        session.answers = false;

        // Then
        assertThat(send(session, leave())).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(coordinator.received).isEmpty();
    }

    @Test
    void keepAlive_ofAConnectionThatWasAllowed_passesUnasked() throws MalformedRequestException {
        // Given
        assertThat(send(session, join())).isEqualTo(Errors.NONE);
        session.failure = () -> new ConnectException("nobody is there");

        // Then
        assertThat(send(session, keepAlive())).isEqualTo(Errors.NONE);
        assertThat(coordinator.received).last().matches(ConsumerHeartbeat::isKeepAlive);
    }

    @Test
    void acknowledgementAndLeave_ofAConnectionThatWasAllowed_passUnasked() throws MalformedRequestException {
        // Given
        assertThat(send(session, join())).isEqualTo(Errors.NONE);
        session.asked.clear();

        // Then
        assertThat(send(session, keepAlive().setTopicPartitions(List.of()))).isEqualTo(Errors.NONE);
        assertThat(send(session, leave())).isEqualTo(Errors.NONE);
        assertThat(session.asked).isEmpty();
        session.read = Errors.GROUP_AUTHORIZATION_FAILED;
        assertThat(send(session, leave().setGroupId("other"))).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
    }

    @Test
    void leave_afterThePermissionExpired_isRefused_evenWhileItsRefreshIsDelayed() throws MalformedRequestException {
        // Given
        assertThat(send(session, join())).isEqualTo(Errors.NONE);
        session.read = Errors.GROUP_AUTHORIZATION_FAILED;
        session.thread.advance(Duration.ofMinutes(1));
        session.answers = false;
        assertThat(send(session, keepAlive())).isEqualTo(Errors.NONE);
        session.answers = true;

        // Then
        assertThat(send(session, leave())).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
        assertThat(coordinator.received).noneMatch(ConsumerHeartbeat::leaves);
    }

    @Test
    void subscription_whileTheBrokerIsAway_isRefusedAndKeepsTheMemberAlive() throws MalformedRequestException {
        // Given
        assertThat(send(session, join())).isEqualTo(Errors.NONE);
        session.failure = () -> new ConnectException("nobody is there");
        coordinator.received.clear();

        // When
        assertThat(send(session, join())).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(coordinator.received).isEmpty();
        assertThat(send(session, full())).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);

        // Then
        assertThat(coordinator.received).singleElement().matches(ConsumerHeartbeat::isKeepAlive);
    }

    @Test
    void member_onANewConnectionOfTheSameClient_isKeptAlive() throws MalformedRequestException {
        // Given
        assertThat(send(session, join())).isEqualTo(Errors.NONE);
        coordinator.received.clear();
        Session later = new Session(coordinator);
        later.failure = () -> new ConnectException("nobody is there");

        // When
        assertThat(send(later, full())).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(send(later, leave())).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);

        // Then
        assertThat(coordinator.received).singleElement().matches(ConsumerHeartbeat::isKeepAlive);
    }

    @Test
    void member_onANewConnectionOfAnotherClient_isNot() throws MalformedRequestException {
        // Given
        assertThat(send(session, join())).isEqualTo(Errors.NONE);
        coordinator.received.clear();
        Session others = new Session(coordinator);
        others.failure = () -> new ConnectException("nobody is there");
        others.client = new ClientInfo("client", "/127.0.0.2");

        // Then
        assertThat(send(others, full())).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(coordinator.received).isEmpty();
    }

    @Test
    void member_onANewConnectionThatCannotSayWhoItIs_isNot() throws MalformedRequestException {
        // Given
        session.anonymous = false;
        assertThat(send(session, join())).isEqualTo(Errors.NONE);
        coordinator.received.clear();
        Session later = new Session(coordinator);
        later.anonymous = false;
        later.failure = () -> new ConnectException("nobody is there");

        // Then
        assertThat(send(later, keepAlive())).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(coordinator.received).isEmpty();
    }

    @Test
    void keepAlives_ofAnInterval_askTheBrokerOnce() throws MalformedRequestException {
        // Given
        assertThat(send(session, join())).isEqualTo(Errors.NONE);

        for (int interval = 0; interval < 3; interval++) {
            // When
            session.asked.clear();
            for (int second = 0; second < 60; second++) {
                session.thread.advance(Duration.ofSeconds(1));
                assertThat(send(session, keepAlive())).isEqualTo(Errors.NONE);
            }

            // Then
            assertThat(session.asked).containsExactly(ApiKeys.HEARTBEAT);
        }
    }

    @Test
    void keepAlives_afterTheRightWasTakenAway_areRefusedWithinTheInterval() throws MalformedRequestException {
        // Given
        assertThat(send(session, join())).isEqualTo(Errors.NONE);
        session.read = Errors.GROUP_AUTHORIZATION_FAILED;

        // When
        session.thread.advance(Duration.ofMinutes(1));
        assertThat(send(session, keepAlive())).isEqualTo(Errors.NONE);
        coordinator.received.clear();

        // Then
        assertThat(send(session, keepAlive())).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
        assertThat(coordinator.received).isEmpty();
        session.read = Errors.UNKNOWN_MEMBER_ID;
        assertThat(send(session, keepAlive())).isEqualTo(Errors.NONE);
    }

    @Test
    void joins_ofOneConnection_askAboutATopicOnce() throws MalformedRequestException {
        // When
        assertThat(send(session, join())).isEqualTo(Errors.NONE);
        assertThat(send(session, join())).isEqualTo(Errors.NONE);

        // Then
        assertThat(session.asked).containsExactly(ApiKeys.HEARTBEAT, ApiKeys.LIST_OFFSETS, ApiKeys.HEARTBEAT);
    }

    @Test
    void keepAlive_afterTheClientSaidAnewWhoItIs_isAskedAbout() throws MalformedRequestException {
        // Given
        assertThat(send(session, join())).isEqualTo(Errors.NONE);
        session.permissions().clearCache();
        session.read = Errors.GROUP_AUTHORIZATION_FAILED;
        coordinator.received.clear();

        // Then
        assertThat(send(session, keepAlive())).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
        assertThat(coordinator.received).isEmpty();
    }

    @Test
    void join_withANameThatIsNotUtf8_isRefusedWithoutAsking() throws MalformedRequestException {
        // Given
        ByteBuffer frame = KafkaFrames.request(
                ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                (short) 1,
                "client",
                1,
                join().setSubscribedTopicNames(List.of("~".repeat(11_000))));
        for (int place = frame.limit() - 11_000; place < frame.limit(); place++) {
            frame.put(place, frame.get(place) == '~' ? (byte) 0xFF : frame.get(place));
        }

        // Then
        assertThat(send(session, frame)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(session.asked).isEmpty();
        assertThat(coordinator.received).isEmpty();
    }

    @Test
    void refusal_thatNamesOtherTopics_reachesOnlyAClientThatMayDescribeThem() throws MalformedRequestException {
        // Given
        assertThat(send(session, join())).isEqualTo(Errors.NONE);
        session.hidden = "secret";

        // Then
        assertThat(refusalNaming("open")).isEqualTo("about open");
        assertThat(refusalNaming("secret")).isEqualTo("redacted");
    }

    @Test
    void refusal_thatNamesOtherTopics_isRedactedIfTheBrokerDoesNotAnswer() {
        // Given
        session.answers = false;

        // When
        CompletableFuture<Response> answer =
                new HeartbeatAuthorizer(new RememberedMembers(1, 1, () -> 0L)).redact(session, naming("open"));
        session.thread.advance(Answers.PERMISSION_TIMEOUT);

        // Then
        assertThat(answer).isCompletedWithValue(new Response.Refused(GroupError.INVALID_REQUEST, "redacted"));
    }

    private String refusalNaming(String topic) throws MalformedRequestException {
        coordinator.refusal = naming(topic);
        Route route = api.route(OpenSession.request(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, join()), session);
        return ((ConsumerGroupHeartbeatResponseData)
                        ((Route.Answer) route).message().getNow(null))
                .errorMessage();
    }

    private static Response.Refused naming(String topic) {
        return new Response.Refused(
                GroupError.INVALID_REQUEST,
                "about " + topic,
                RefusalCause.Other.NONE,
                Optional.of(new Response.Redaction(new TreeSet<>(List.of(topic)), "redacted")));
    }

    private Errors send(Session on, ConsumerGroupHeartbeatRequestData request) throws MalformedRequestException {
        return send(on, KafkaFrames.request(ApiKeys.CONSUMER_GROUP_HEARTBEAT, (short) 1, "client", 1, request));
    }

    private Errors send(Session on, ByteBuffer frame) throws MalformedRequestException {
        frame.position(frame.position() + KafkaFrames.LENGTH_BYTES);
        Route route = api.route(KafkaRequest.parse(frame), on);
        CompletableFuture<ApiMessage> answer = ((Route.Answer) route).message();
        if (!answer.isDone()) {
            on.thread.advance(Answers.PERMISSION_TIMEOUT);
        }
        assertThat(answer).isDone();
        return Errors.forCode(((ConsumerGroupHeartbeatResponseData) answer.join()).errorCode());
    }

    private static ConsumerGroupHeartbeatRequestData keepAlive() {
        return SampleRequests.heartbeat("m", 3);
    }

    private static ConsumerGroupHeartbeatRequestData full() {
        return keepAlive()
                .setRebalanceTimeoutMs(1_000)
                .setSubscribedTopicNames(List.of("t"))
                .setTopicPartitions(List.of());
    }

    private static ConsumerGroupHeartbeatRequestData join() {
        return full().setMemberEpoch(0);
    }

    private static ConsumerGroupHeartbeatRequestData leave() {
        return keepAlive().setMemberEpoch(-1);
    }

    /** Answers every heartbeat as that of a member with epoch 3, unless it is to refuse. */
    private static final class RecordingCoordinator extends GroupOwner {
        private final List<ConsumerHeartbeat> received = new ArrayList<>();
        private Response refusal;

        @Override
        public CompletableFuture<Response> submit(Command command) {
            ConsumerHeartbeat heartbeat = (ConsumerHeartbeat) command;
            received.add(heartbeat);
            if (refusal != null) {
                return CompletableFuture.completedFuture(refusal);
            }
            int epoch = heartbeat.leaves() ? heartbeat.memberEpoch() : 3;
            return CompletableFuture.completedFuture(
                    new Response.ConsumerHeartbeatResponse(heartbeat.memberId(), epoch, 5_000, null, List.of()));
        }
    }

    /** A connection to a broker that says what the client may do, or does not say it. */
    private static final class Session extends OpenSession {
        private Errors read = Errors.UNKNOWN_MEMBER_ID;
        private Supplier<IOException> failure;
        private boolean answers = true;
        private String hidden = "";
        private boolean anonymous = true;
        private ClientInfo client = new ClientInfo("client", "/127.0.0.1");
        private final List<ApiKeys> asked = new ArrayList<>();

        Session(Coordinator coordinator) {
            super(coordinator);
        }

        @Override
        public boolean isAnonymous() {
            return anonymous;
        }

        @Override
        public ClientInfo client(KafkaRequest request) {
            return client;
        }

        @Override
        public CompletableFuture<ApiMessage> call(ApiKeys key, short version, ApiMessage request) {
            asked.add(key);
            if (failure != null) {
                return CompletableFuture.failedFuture(failure.get());
            }
            if (!answers) {
                return new CompletableFuture<>();
            }
            return CompletableFuture.completedFuture(
                    key == ApiKeys.LIST_OFFSETS
                            ? new ListOffsetsResponseData().setTopics(shown((ListOffsetsRequestData) request))
                            : new HeartbeatResponseData().setErrorCode(read.code()));
        }

        private List<ListOffsetsTopicResponse> shown(ListOffsetsRequestData request) {
            return request.topics().stream()
                    .map(topic -> new ListOffsetsTopicResponse()
                            .setName(topic.name())
                            .setPartitions(
                                    topic.name().equals(hidden)
                                            ? List.of(new ListOffsetsPartitionResponse()
                                                    .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()))
                                            : List.of()))
                    .toList();
        }
    }
}
