package io.muster.gateway.kafka.api.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.Response;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.gateway.SampleRequests;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.GroupOwner;
import io.muster.gateway.kafka.api.OpenSession;
import io.muster.gateway.message.MalformedRequestException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommitApiTest {
    private final Shard coordinator = new Shard();
    private final Session session = new Session(coordinator);

    @Test
    void commit_ofAClientThatMayReadTheGroup_isAdmitted() throws MalformedRequestException {
        // Then
        assertThat(commit()).isEqualTo(Errors.NONE);
        assertThat(coordinator.admitted).hasSize(1);
        assertThat(session.commits).singleElement().returns("claim", OffsetCommitRequestData::memberId);
    }

    @Test
    void commit_ofAClientThatMayNotReadTheGroup_isTheBrokersAffair() throws MalformedRequestException {
        // Given
        session.read = Errors.GROUP_AUTHORIZATION_FAILED;
        session.stored = Errors.GROUP_AUTHORIZATION_FAILED;

        // Then
        assertThat(commit()).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
        assertThat(coordinator.admitted).isEmpty();
    }

    @Test
    void commit_toASilentBroker_isRefusedBeforeItIsAdmitted() throws MalformedRequestException {
        // Given
        session.silent = true;

        // Then
        assertThat(commit()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(coordinator.admitted).isEmpty();
        assertThat(session.commits).isEmpty();
    }

    @Test
    void commit_whileNobodyKnowsWhoseTheGroupIs_isPassed() throws MalformedRequestException {
        // Given
        coordinator.isReachable = false;

        // Then
        assertThat(commit()).isEqualTo(Errors.NONE);
        assertThat(coordinator.admitted).isEmpty();
        assertThat(session.commits).singleElement().returns("m", OffsetCommitRequestData::memberId);
    }

    @Test
    void commit_thatTheBrokerRefusesAMember_whileNobodyKnowsWhoseTheGroupIs_isTriedAgain()
            throws MalformedRequestException {
        // Given
        coordinator.isReachable = false;
        session.stored = Errors.UNKNOWN_MEMBER_ID;

        // Then
        assertThat(commit()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @ParameterizedTest
    @CsvSource({
        "UNKNOWN_MEMBER_ID, COORDINATOR_NOT_AVAILABLE",
        "ILLEGAL_GENERATION, COORDINATOR_NOT_AVAILABLE",
        "TOPIC_AUTHORIZATION_FAILED, TOPIC_AUTHORIZATION_FAILED",
        "NONE, NONE"
    })
    void commit_thatAnUpgradeOvertook_isTriedAgainIfTheFenceRefusedIt(Errors ofBroker, Errors expected)
            throws MalformedRequestException {
        // Given
        coordinator.isMusters = false;
        Route.ResponseRewrite rewrite = ((Route.Forward) route()).rewrite().orElseThrow();
        ByteBuffer body =
                MessageUtil.toByteBufferAccessor(answer(ofBroker), (short) 9).buffer();
        assertThat(rewrite.rewrite(body.duplicate()))
                .as("only a refusal is encoded anew, unchanged")
                .isEqualTo(ofBroker == Errors.NONE ? Optional.empty() : Optional.of(answer(ofBroker)));

        // When
        coordinator.isMusters = true;

        // Then
        assertThat(rewrite.rewrite(body)).contains(answer(expected));
    }

    @ParameterizedTest
    @CsvSource({
        "true, 5, 1, ILLEGAL_GENERATION",
        "false, 5, 1, UNKNOWN_MEMBER_ID",
        "true, 5, -1, UNKNOWN_MEMBER_ID",
        "true, 9, 1, UNKNOWN_MEMBER_ID"
    })
    void commit_underAnIdThatTheBrokerDoesNotKnow_hasAnOldGenerationOnlyForAClassicMemberAfterADowngrade(
            boolean wasDowngraded, short version, int generation, Errors expected) throws MalformedRequestException {
        // Given
        coordinator.isMusters = false;
        if (wasDowngraded) {
            coordinator.observedGroups().released("g");
        }
        Route.ResponseRewrite rewrite =
                ((Route.Forward) route(version, generation)).rewrite().orElseThrow();

        // When
        ByteBuffer body = MessageUtil.toByteBufferAccessor(answer(Errors.UNKNOWN_MEMBER_ID), version)
                .buffer();

        // Then
        assertThat(rewrite.rewrite(body)).contains(answer(expected));
    }

    @Test
    void commit_ofAGroupThatWasJustGivenBack_staysBehindOneThatAwaitsItsPermission() throws MalformedRequestException {
        // Given
        session.readAnswered = new CompletableFuture<>();
        route();

        // When
        coordinator.isMusters = false;

        // Then
        assertThat(route()).isInstanceOf(Route.Answer.class);
        assertThat(session.commits).isEmpty();
        session.readAnswered.complete(null);
        assertThat(session.commits).hasSize(2);
        assertThat(route()).isInstanceOf(Route.Forward.class);
    }

    @Test
    void commit_whileNobodyKnowsWhoseTheGroupIs_staysBehindOneThatAwaitsItsPermission()
            throws MalformedRequestException {
        // Given
        session.readAnswered = new CompletableFuture<>();
        route();

        // When
        coordinator.isReachable = false;
        route();

        // Then
        assertThat(session.commits).isEmpty();
        session.readAnswered.complete(null);
        assertThat(session.commits)
                .extracting(OffsetCommitRequestData::memberId)
                .containsExactly("claim", "m");
    }

    private Errors commit() throws MalformedRequestException {
        OffsetCommitResponseData answer =
                (OffsetCommitResponseData) ((Route.Answer) route()).message().join();
        return Errors.forCode(answer.topics().get(0).partitions().get(0).errorCode());
    }

    private Route route() throws MalformedRequestException {
        return route((short) 9, 1);
    }

    private Route route(short version, int generation) throws MalformedRequestException {
        OffsetCommitRequestData request = SampleRequests.commit("m", generation, 1);
        return new OffsetCommitApi(coordinator)
                .route(OpenSession.request(ApiKeys.OFFSET_COMMIT, version, request), session);
    }

    private static OffsetCommitResponseData answer(Errors error) {
        return new OffsetCommitResponseData()
                .setTopics(List.of(new OffsetCommitResponseTopic()
                        .setName("t")
                        .setPartitions(List.of(new OffsetCommitResponsePartition().setErrorCode(error.code())))));
    }

    /** Admits every commit, if it can be reached. */
    private static final class Shard extends GroupOwner {
        private final List<Command> admitted = new ArrayList<>();
        private boolean isReachable = true;
        private boolean isMusters = true;

        @Override
        public boolean owns(String groupId) {
            return isReachable && isMusters;
        }

        @Override
        public boolean ownershipKnown(String groupId) {
            return isReachable;
        }

        @Override
        public boolean hasLeader(String groupId) {
            return isReachable;
        }

        @Override
        public CompletableFuture<Response> submit(Command command) {
            if (!(command instanceof CommitCommand.Admit)) {
                return CompletableFuture.completedFuture(new Response.Done());
            }
            admitted.add(command);
            return CompletableFuture.completedFuture(new Response.CommitAdmitted(new ClaimIdentity("claim", 1)));
        }
    }

    /** A broker that answers every commit with the same error. */
    private static final class Session extends OpenSession {
        private final List<OffsetCommitRequestData> commits = new ArrayList<>();
        private Errors read = Errors.UNKNOWN_MEMBER_ID;
        private Errors stored = Errors.NONE;
        private CompletableFuture<Void> readAnswered = CompletableFuture.completedFuture(null);
        private boolean silent;

        Session(Coordinator coordinator) {
            super(coordinator);
        }

        @Override
        public boolean isBrokerSilent() {
            return silent;
        }

        @Override
        public CompletableFuture<ApiMessage> call(ApiKeys key, short version, ApiMessage request) {
            if (key == ApiKeys.HEARTBEAT) {
                return readAnswered.thenApply(now -> new HeartbeatResponseData().setErrorCode(read.code()));
            }
            commits.add((OffsetCommitRequestData) request);
            return CompletableFuture.completedFuture(answer(stored));
        }
    }
}
