package io.muster.gateway.kafka.api.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Command;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupState;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.GroupOwner;
import io.muster.gateway.kafka.api.OpenSession;
import io.muster.gateway.kafka.api.common.HiddenMembers;
import io.muster.gateway.message.MalformedRequestException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class JoinGroupApiTest {
    private static final short VERSION = 9;

    private final OneGroup coordinator = new OneGroup();
    private final Session session = new Session(coordinator);
    private final JoinGroupApi api =
            new JoinGroupApi(new ClassicTraffic(coordinator), new HiddenMembers("blue"), new AbandonedMembers(), false);

    @Test
    void join_thatTheCoordinatorRefuses_letsNobodyInUpstream() throws MalformedRequestException {
        // When
        JoinGroupResponseData answer = join("");

        // Then
        assertThat(Errors.forCode(answer.errorCode())).isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(session.sent).singleElement().satisfies(sent -> {
            assertThat(sent.protocols()).isEmpty();
            assertThat(sent.memberId()).isNotEmpty();
        });
    }

    @Test
    void join_thatTheBrokerRefusesForItself_getsTheBrokersWord() throws MalformedRequestException {
        // Given
        session.ofNoProtocol = Errors.INVALID_SESSION_TIMEOUT;

        // When
        JoinGroupResponseData answer = join("");

        // Then
        assertThat(Errors.forCode(answer.errorCode())).isEqualTo(Errors.INVALID_SESSION_TIMEOUT);
        assertThat(answer.memberId()).isEmpty();
    }

    @Test
    void join_ofAnEmptyGroup_getsItBackFromMuster() throws MalformedRequestException {
        // Given
        coordinator.state = GroupState.EMPTY;

        // When
        JoinGroupResponseData answer = join("");

        // Then
        assertThat(coordinator.released).isTrue();
        assertThat(Errors.forCode(answer.errorCode())).isEqualTo(Errors.NONE);
        assertThat(session.sent)
                .last()
                .satisfies(sent -> assertThat(sent.protocols()).hasSize(1));
    }

    @Test
    void join_byAnUnknownMemberOfAnEmptyGroup_isRefusedAndChangesNothing() throws MalformedRequestException {
        // Given
        coordinator.state = GroupState.EMPTY;

        // When
        JoinGroupResponseData answer = join("m");

        // Then
        assertThat(Errors.forCode(answer.errorCode())).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(coordinator.released).isFalse();
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "instance")
    void join_ofAMemberThatIsHandedBack_makesItDropItsId(@Nullable String instanceId) throws MalformedRequestException {
        // Given
        coordinator.handsBack = true;

        // When
        JoinGroupResponseData answer = join("m", instanceId);

        // Then
        assertThat(Errors.forCode(answer.errorCode())).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(session.sent).allSatisfy(sent -> assertThat(sent.protocols()).isEmpty());
    }

    private JoinGroupResponseData join(String memberId) throws MalformedRequestException {
        return join(memberId, null);
    }

    private JoinGroupResponseData join(String memberId, @Nullable String instanceId) throws MalformedRequestException {
        JoinGroupRequestData request = new JoinGroupRequestData()
                .setGroupId("g")
                .setMemberId(memberId)
                .setGroupInstanceId(instanceId)
                .setSessionTimeoutMs(10_000)
                .setProtocolType("consumer");
        request.protocols().add(new JoinGroupRequestProtocol().setName("range").setMetadata(new byte[] {0}));
        Route route = api.route(OpenSession.request(ApiKeys.JOIN_GROUP, VERSION, request), session);
        return (JoinGroupResponseData) ((Route.Answer) route).message().join();
    }

    /** Owns the group {@code g}, until it is released. */
    private static final class OneGroup extends GroupOwner {
        private GroupState state = GroupState.STABLE;
        private boolean released;
        private boolean handsBack;

        @Override
        public boolean owns(String groupId) {
            return !released;
        }

        @Override
        public CompletableFuture<Response> submit(Command command) {
            if (handsBack) {
                handsBack = false;
                return CompletableFuture.completedFuture(new Response.JoinUpstream(false));
            }
            if (command instanceof GroupCommand.Release) {
                released = true;
                return CompletableFuture.completedFuture(new Response.Done());
            }
            return CompletableFuture.completedFuture(
                    state == GroupState.EMPTY
                            ? new Response.JoinUpstream(true)
                            : new Response.Refused(GroupError.INCONSISTENT_GROUP_PROTOCOL, "migration is disabled"));
        }
    }

    /** A connection to a broker that lets in who speaks a protocol. */
    private static final class Session extends OpenSession {
        private final List<JoinGroupRequestData> sent = new ArrayList<>();
        private Errors ofNoProtocol = Errors.INCONSISTENT_GROUP_PROTOCOL;

        Session(Coordinator coordinator) {
            super(coordinator);
        }

        @Override
        public CompletableFuture<ApiMessage> call(ApiKeys key, short version, ApiMessage request) {
            JoinGroupRequestData join = (JoinGroupRequestData) request;
            sent.add(join);
            Errors error = join.protocols().isEmpty() ? ofNoProtocol : Errors.NONE;
            return CompletableFuture.completedFuture(
                    new JoinGroupResponseData().setErrorCode(error.code()).setMemberId(join.memberId()));
        }
    }
}
