package io.muster.gateway.kafka.api.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.limit.RefusalCause;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.gateway.SampleRequests;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.OpenSession;
import io.muster.gateway.message.ClientSoftware;
import io.muster.gateway.message.MalformedRequestException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The heartbeats of a group that the coordinator does not have, in virtual time. */
class LostClusterMembersTest {
    /** The gateway believes that Muster has group {@code g}, as when another member has just founded it. */
    @ParameterizedTest
    @CsvSource({
        "lost, NONE, Stable, consumer, muster-blue, UNKNOWN_MEMBER_ID",
        "g, NONE, Stable, consumer, muster-blue, UNKNOWN_MEMBER_ID",
        "lost, NONE, Empty, consumer, , UNKNOWN_MEMBER_ID",
        "lost, COORDINATOR_LOAD_IN_PROGRESS, '', '', , UNKNOWN_MEMBER_ID",
        "lost, NOT_COORDINATOR, '', '', , UNKNOWN_MEMBER_ID",
        "lost, NONE, Stable, consumer, billing-1, GROUP_ID_NOT_FOUND",
        "lost, NONE, PreparingRebalance, consumer, muster-blue.placeholder, GROUP_ID_NOT_FOUND",
        "lost, NONE, Empty, '', , GROUP_ID_NOT_FOUND",
        "lost, NONE, Dead, '', , GROUP_ID_NOT_FOUND",
        "lost, GROUP_ID_NOT_FOUND, Dead, '', , GROUP_ID_NOT_FOUND"
    })
    void member_mustRejoin_unlessTheBrokerShowsThatItsGroupIsGoneOrAnothers(
            String groupId, Errors error, String state, String type, @Nullable String instanceId, Errors expected)
            throws MalformedRequestException {
        // Given
        DescribedGroup atBroker = new DescribedGroup()
                .setGroupId(groupId)
                .setErrorCode(error.code())
                .setGroupState(state)
                .setProtocolType(type)
                .setMembers(
                        instanceId == null
                                ? List.of()
                                : List.of(new DescribedGroupMember().setGroupInstanceId(instanceId)));
        FixedAnswer coordinator = new FixedAnswer(new Response.Refused(
                GroupError.GROUP_ID_NOT_FOUND, RefusalCause.Other.NO_SUCH_GROUP.withMessage("any words")));
        OpenSession session = new OpenSession(coordinator) {
            @Override
            public CompletableFuture<ApiMessage> call(ApiKeys api, short version, ApiMessage request) {
                return CompletableFuture.completedFuture(
                        api == ApiKeys.DESCRIBE_GROUPS
                                ? new DescribeGroupsResponseData().setGroups(List.of(atBroker))
                                : api.messageType.newResponse());
            }
        };

        // Then
        assertThat(heartbeat(coordinator, session, groupId, 3)).isCompletedWithValue(expected);
    }

    @ParameterizedTest
    @CsvSource({"JAVA, 700", "LIBRDKAFKA, 250"})
    void join_thatMustBeRepeated_isRefusedAfterADelay(ClientSoftware client, long delayMillis)
            throws MalformedRequestException {
        // Given
        FixedAnswer coordinator =
                new FixedAnswer(new Response.Refused(GroupError.COORDINATOR_LOAD_IN_PROGRESS, "any reason"));
        OpenSession session = coordinator.sessionOf(client);

        // When
        CompletableFuture<Errors> answer = heartbeat(coordinator, session, "lost", 0);

        // Then
        session.thread.advance(Duration.ofMillis(delayMillis - 1));
        assertThat(answer).isNotDone();
        session.thread.advance(Duration.ofMillis(1));
        assertThat(answer).isCompletedWithValue(Errors.COORDINATOR_LOAD_IN_PROGRESS);
    }

    private static CompletableFuture<Errors> heartbeat(
            FixedAnswer coordinator, OpenSession session, String groupId, int epoch) throws MalformedRequestException {
        ConsumerGroupHeartbeatApi api = UnansweredQuestions.consumerApi(coordinator);
        ConsumerGroupHeartbeatRequestData heartbeat =
                SampleRequests.heartbeat("m", epoch).setGroupId(groupId);
        Route route = api.route(OpenSession.request(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, heartbeat), session);
        return ((Route.Answer) route)
                .message()
                .thenApply(answer -> Errors.forCode(((ConsumerGroupHeartbeatResponseData) answer).errorCode()));
    }
}
