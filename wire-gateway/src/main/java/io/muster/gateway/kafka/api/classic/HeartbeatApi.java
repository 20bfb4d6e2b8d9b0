package io.muster.gateway.kafka.api.classic;

import io.muster.core.message.ClassicCommand;
import io.muster.core.message.Response;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.common.Answers;
import io.muster.gateway.kafka.api.common.HiddenMembers;
import io.muster.gateway.kafka.order.OrderingKey;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Heartbeat of the classic protocol: answered for the classic members of an owned group, and passed for any other group. */
record HeartbeatApi(ClassicTraffic traffic, HiddenMembers ours) implements Api {
    @Override
    public OrderingKey orderingKey(KafkaRequest request) throws MalformedRequestException {
        String groupId = request.body(HeartbeatRequestData.class).groupId();
        return OrderingKey.of(OrderingKey.Kind.CLASSIC_HEARTBEAT, groupId, !traffic.isForCoordinator(groupId));
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        HeartbeatRequestData asked = request.body(HeartbeatRequestData.class);
        if (!traffic.isForCoordinator(asked.groupId())) {
            return pass(asked, request, session).route();
        }
        return Route.Answer.of(
                session.permissions().hasCachedRead(asked.groupId())
                        ? decide(asked, request, session)
                        : Answers.forReader(
                                session, asked.groupId(), () -> decide(asked, request, session), HeartbeatApi::answer));
    }

    private CompletableFuture<ApiMessage> decide(
            HeartbeatRequestData asked, KafkaRequest request, ClientSession session) {
        ClassicCommand command = new ClassicCommand.Heartbeat(
                new ClassicCommand.Sender(asked.groupId(), asked.memberId(), asked.groupInstanceId()),
                asked.generationId());
        return traffic.ask(command, request, session).thenCompose(response -> {
            if (traffic.isForBroker(asked.groupId(), response)) {
                return pass(asked, request, session).send(session);
            }
            Errors error = response instanceof Response.Done ? Errors.NONE : ClassicTraffic.errorOf(response);
            AbandonedMembers.onHeartbeat(asked, error.code(), session);
            return CompletableFuture.completedFuture(answer(error));
        });
    }

    /** A gateway that has started without a leader finds out from the claim that the member is Muster's. */
    private ClassicTraffic.Forwarded pass(HeartbeatRequestData asked, KafkaRequest request, ClientSession session) {
        ClaimLookup claims = ClaimLookup.of(ours, session);
        return traffic.heartbeat(
                asked,
                request.version(),
                (groupId, orJustLeft) -> claims.mayBeClaimed(groupId, orJustLeft)
                        .whenCompleteAsync(
                                (claimed, failure) -> {
                                    if (failure == null && claimed) {
                                        AbandonedMembers.onHeartbeat(asked, Errors.NOT_COORDINATOR.code(), session);
                                    }
                                },
                                session.thread()));
    }

    private static ApiMessage answer(Errors error) {
        return new HeartbeatResponseData().setErrorCode(error.code());
    }
}
