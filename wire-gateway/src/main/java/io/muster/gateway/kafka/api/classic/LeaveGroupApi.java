package io.muster.gateway.kafka.api.classic;

import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupCommand.MemberKey;
import io.muster.core.message.MemberRequest;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.common.Answers;
import io.muster.gateway.kafka.api.common.GroupErrors;
import io.muster.gateway.kafka.api.common.MemberRequests;
import io.muster.gateway.kafka.offsets.OffsetRequests;
import io.muster.gateway.kafka.order.OrderingKey;
import io.muster.gateway.message.ErrorMapper;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** LeaveGroup: removes members of an owned group. Requests for other groups are forwarded. */
record LeaveGroupApi(Coordinator coordinator, AbandonedMembers abandoned) implements Api {
    private static final short FIRST_WITH_MEMBERS = 3;

    /** In the reason that the Java consumer gives from 3.2 on. */
    private static final String POLL_TIMEOUT = "poll timeout has expired";

    @Override
    public OrderingKey orderingKey(KafkaRequest request) throws MalformedRequestException {
        String groupId = request.body(LeaveGroupRequestData.class).groupId();
        return OrderingKey.of(OrderingKey.Kind.WRITE, groupId, !coordinator.owns(groupId));
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        LeaveGroupRequestData asked = request.body(LeaveGroupRequestData.class);
        if (!coordinator.owns(asked.groupId())) {
            return GroupErrors.forwardReportingErrors(request, asked);
        }
        List<MemberKey> members = request.version() < FIRST_WITH_MEMBERS
                ? List.of(new MemberKey(asked.memberId(), ""))
                : asked.members().stream().map(LeaveGroupApi::key).toList();
        boolean pollTimedOut = asked.members().stream()
                .anyMatch(member -> String.valueOf(member.reason()).contains(POLL_TIMEOUT));
        MemberRequest command = new GroupCommand.RemoveMembers(
                asked.groupId(), members, false, pollTimedOut, MemberRequest.Connection.UNKNOWN);
        return Route.Answer.of(Answers.forReader(
                session,
                asked.groupId(),
                () -> MemberRequests.ask(command, session, request.deadlineNanos())
                        .whenComplete((response, failure) -> {
                            if (failure == null && OffsetRequests.isRetriable(response) && members.size() == 1) {
                                abandoned.report(asked.groupId(), members.get(0).memberId(), session);
                            }
                        })
                        .thenCompose(response -> Answers.isNotFound(response)
                                ? session.upstream().call(ApiKeys.LEAVE_GROUP, request.version(), asked)
                                : CompletableFuture.completedFuture(answer(response, request.version()))),
                error -> new LeaveGroupResponseData().setErrorCode(error.code())));
    }

    private static MemberKey key(MemberIdentity member) {
        String instanceId = member.groupInstanceId();
        return new MemberKey(member.memberId(), instanceId == null ? "" : instanceId);
    }

    private static ApiMessage answer(Response response, short version) {
        LeaveGroupResponseData data = new LeaveGroupResponseData();
        if (!(response instanceof Response.MembersRemoved removed)) {
            return data.setErrorCode(Answers.errorOf(response).code());
        }
        if (version < FIRST_WITH_MEMBERS) {
            return data.setErrorCode(codeOf(removed.results().get(0)));
        }
        return data.setMembers(removed.results().stream()
                .map(result -> new MemberResponse()
                        .setMemberId(result.member().memberId())
                        .setGroupInstanceId(
                                result.member().instanceId().isEmpty()
                                        ? null
                                        : result.member().instanceId())
                        .setErrorCode(codeOf(result)))
                .toList());
    }

    private static short codeOf(Response.MemberResult result) {
        GroupError error = result.error();
        return error == null ? 0 : ErrorMapper.codeOf(error);
    }
}
