package io.muster.gateway.kafka.api.heartbeat;

import io.muster.core.message.MemberHeartbeat.Delivery;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.message.StreamsLimits;
import io.muster.core.value.GroupError;
import io.muster.core.value.topology.Topology;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.order.OrderingKey;
import io.muster.gateway.message.ClientTrait;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** StreamsGroupHeartbeat (KIP-1071), decided by the shard's leader. */
record StreamsGroupHeartbeatApi(HeartbeatPipeline pipeline) implements Api {
    @Override
    public OrderingKey orderingKey(KafkaRequest request) throws MalformedRequestException {
        StreamsGroupHeartbeatRequestData asked = request.body(StreamsGroupHeartbeatRequestData.class);
        return pipeline.orderingKey(
                asked.groupId(),
                asked.memberId(),
                asked.instanceId(),
                asked.memberEpoch(),
                asked.activeTasks() != null || asked.standbyTasks() != null || asked.warmupTasks() != null);
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        StreamsGroupHeartbeatRequestData asked = request.body(StreamsGroupHeartbeatRequestData.class);
        Optional<Response.Refused> refusal = StreamsRequests.excess(asked)
                .or(() -> StreamsRequests.ambiguity(asked)
                        .map(message -> new Response.Refused(GroupError.INVALID_REQUEST, message)));
        if (refusal.isPresent()) {
            return Route.Answer.of(
                    StreamsResponses.heartbeat(request.onAnswer(asked.groupId(), refusal.get()), request.version()));
        }
        Delivery delivery =
                session.member().deliveries().next(session.software(), asked.memberEpoch(), request.deadlineNanos());
        StreamsHeartbeat command = StreamsRequests.heartbeat(
                asked, session.client(request), session.principal(), request.version(), delivery);
        Optional<Response.Refused> excess = StreamsLimits.refusal(command);
        if (excess.isPresent()) {
            return Route.Answer.of(
                    StreamsResponses.heartbeat(request.onAnswer(asked.groupId(), excess.get()), request.version()));
        }
        Received received = new Received(command, session, request);
        return session.software().has(ClientTrait.LISTS_ONLY_CHANGED_TASKS)
                        && session.member().listedTasks().mustAskAgain(command, request.deadlineNanos())
                ? Route.Answer.of(received.refusal(Errors.COORDINATOR_LOAD_IN_PROGRESS))
                : pipeline.route(received, session, request.deadlineNanos());
    }

    /** One heartbeat, and what follows from its answer. */
    private record Received(StreamsHeartbeat command, ClientSession session, KafkaRequest request)
            implements GroupHeartbeat {
        @Override
        public Set<String> topics() {
            return Topology.namedTopics(command.topology());
        }

        @Override
        public Response leaveResponse() {
            return Response.StreamsHeartbeatResponse.left(command.memberId(), command.memberEpoch());
        }

        @Override
        public Optional<String> liveMemberId(Response answer) {
            return answer instanceof Response.StreamsHeartbeatResponse member && member.memberEpoch() > 0
                    ? Optional.of(member.memberId())
                    : Optional.empty();
        }

        @Override
        public void onAnswer(Response answer) {
            if (answer instanceof Response.StreamsHeartbeatResponse member) {
                session.member().listedTasks().onAnswer(command, member.assignment(), request.deadlineNanos());
                session.member().deliveries().onInterval(member.settings().heartbeatIntervalMillis());
            }
        }

        @Override
        public ApiMessage answer(Response answer) {
            request.onAnswer(command.groupId(), answer);
            return StreamsResponses.heartbeat(withoutRepeatedNotices(answer), (short) command.apiVersion());
        }

        /** A short interval must not multiply the client's warnings (ADR 28). */
        private Response withoutRepeatedNotices(Response answer) {
            return answer instanceof Response.StreamsHeartbeatResponse member
                            && !member.status().isEmpty()
                            && member.hasOnlyNotices()
                            && session.software().has(ClientTrait.WARNS_OF_EACH_STATUS)
                            && !session.member().deliveries().takeNotice()
                    ? member.withStatus(List.of())
                    : answer;
        }

        @Override
        public ApiMessage refusal(Errors error) {
            return new StreamsGroupHeartbeatResponseData().setErrorCode(error.code());
        }
    }
}
