package io.muster.gateway.kafka.api.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.MemberHeartbeat.Sender;
import io.muster.core.message.MemberRequest;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.core.value.member.ClientInfo;
import io.muster.gateway.kafka.api.OneAfterAnother;
import io.muster.gateway.kafka.api.OpenSession;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class LeaveHeartbeatsTest {
    private static final long DEADLINE_NANOS = Duration.ofSeconds(25).toNanos();
    private static final Response LEFT = new Response.MembersRemoved(List.of());
    private static final MemberHeartbeat LEAVE = new ConsumerHeartbeat(
            new Sender("g", "m", MemberHeartbeat.LEAVE_EPOCH, null, null, -1, new ClientInfo("", ""), 1),
            null,
            null,
            null,
            null);

    private final OneAfterAnother answers = new OneAfterAnother();
    private final Session session = new Session(answers);

    @Test
    void leave_thatMayBeLost_isRepeatedUntilALeaderAnswers() {
        // Given
        Response done = new Response.MembersRemoved(List.of());
        answers.give(refused(GroupError.NOT_COORDINATOR), refused(GroupError.COORDINATOR_LOAD_IN_PROGRESS), done);

        // When
        CompletableFuture<Response> answer = leave();
        session.thread.advance(Duration.ofSeconds(1));

        // Then
        assertThat(answer.getNow(null)).isSameAs(done);
        assertThat(answers.asked())
                .hasSize(3)
                .allMatch(command -> command instanceof MemberHeartbeat heartbeat && heartbeat.leaves());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leave_ofAClientThatHasRejoinedOrHungUp_isNotRepeated_butHasTheSessionEndSoon(boolean rejoins) {
        // Given
        answers.give(refused(GroupError.NOT_COORDINATOR), new Response.Done());

        // When
        CompletableFuture<Response> answer = leave();
        if (rejoins) {
            session.member().onJoin();
        } else {
            session.fresh = false;
        }
        session.thread.advance(Duration.ofSeconds(1));

        // Then
        assertThat(answer).isCompletedWithValue(LEFT);
        assertThat(answers.asked()).hasSize(2).last().isInstanceOf(GroupCommand.ShortenSession.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"UNKNOWN_MEMBER_ID", "GROUP_ID_NOT_FOUND", "FENCED_INSTANCE_ID"})
    void leave_thatHadBeenDoneWhenItsAnswerWasLost_isAnsweredAsDone(GroupError error) {
        // Given
        answers.give(refused(GroupError.NOT_COORDINATOR), refused(error));

        // When
        CompletableFuture<Response> answer = leave();
        session.thread.advance(Duration.ofSeconds(1));

        // Then
        assertThat(answer).isCompletedWithValue(LEFT);
    }

    @Test
    void leave_ofAnUnknownMember_isRefused() {
        // Given
        Response unknown = refused(GroupError.UNKNOWN_MEMBER_ID);
        answers.give(unknown);

        // When
        CompletableFuture<Response> answer = leave();

        // Then
        assertThat(answer).isCompletedWithValue(unknown);
        assertThat(answers.asked()).containsExactly(LEAVE.withConnection(connection()));
    }

    private CompletableFuture<Response> leave() {
        return new LeaveHeartbeats(answers).answer(LEAVE, LEFT, session, DEADLINE_NANOS);
    }

    private MemberRequest.Connection connection() {
        return ((MemberRequest) answers.asked().get(0)).connection();
    }

    private static Response refused(GroupError error) {
        return new Response.Refused(error, "no");
    }

    private static final class Session extends OpenSession {
        private boolean fresh = true;

        Session(OneAfterAnother answers) {
            super(answers);
        }

        @Override
        public boolean isFresh() {
            return fresh;
        }

        @Override
        public CompletableFuture<ApiMessage> call(ApiKeys api, short version, ApiMessage request) {
            throw new IllegalStateException("upstream is not asked");
        }
    }
}
