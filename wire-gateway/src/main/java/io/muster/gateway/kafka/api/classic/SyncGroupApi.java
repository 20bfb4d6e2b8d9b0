package io.muster.gateway.kafka.api.classic;

import io.muster.core.message.ClassicCommand;
import io.muster.core.message.Response;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.common.Answers;
import io.muster.gateway.kafka.api.common.HiddenMembers;
import io.muster.gateway.kafka.order.OrderingKey;
import io.muster.gateway.message.EmbeddedProtocol;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** SyncGroup: gives a classic member of an owned group its assignment, and is passed for any other group. */
record SyncGroupApi(ClassicTraffic traffic, HiddenMembers ours) implements Api {
    private static final short FIRST_WITH_PROTOCOL = 5;

    @Override
    public OrderingKey orderingKey(KafkaRequest request) throws MalformedRequestException {
        String groupId = withoutAssignments(request).groupId();
        return OrderingKey.of(OrderingKey.Kind.CLASSIC, groupId, !traffic.isForCoordinator(groupId));
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        SyncGroupRequestData asked = withoutAssignments(request);
        boolean lacksProtocol = request.version() >= FIRST_WITH_PROTOCOL
                && (asked.protocolType() == null || asked.protocolName() == null);
        if (lacksProtocol || !traffic.isForCoordinator(asked.groupId())) {
            // The broker refuses a request without a protocol before it looks at the group.
            return traffic.sync(asked, request.version(), ClaimLookup.of(ours, session))
                    .route();
        }
        SyncGroupRequestData whole = request.body(SyncGroupRequestData.class);
        return Route.Answer.of(Answers.forReader(
                session, whole.groupId(), () -> decide(whole, request, session), SyncGroupApi::refusal));
    }

    /** The leader of a group of the brokers sends all members' assignments, which may be large and need not be read. */
    private static SyncGroupRequestData withoutAssignments(KafkaRequest request) throws MalformedRequestException {
        return request.fieldsBefore("assignments", SyncGroupRequestData.class);
    }

    private CompletableFuture<ApiMessage> decide(
            SyncGroupRequestData asked, KafkaRequest request, ClientSession session) {
        if (!asked.assignments().isEmpty()) {
            session.member()
                    .classic()
                    .onLeaderSync(
                            asked.groupId(), asked.memberId(), session.thread().nanoTime());
        }
        ClassicCommand command = new ClassicCommand.Sync(
                new ClassicCommand.Sender(asked.groupId(), asked.memberId(), asked.groupInstanceId()),
                asked.generationId(),
                asked.protocolType(),
                asked.protocolName());
        return traffic.ask(command, request, session)
                .thenCompose(response -> traffic.isForBroker(asked.groupId(), response)
                        ? traffic.sync(asked, request.version(), ClaimLookup.of(ours, session))
                                .send(session)
                        : CompletableFuture.completedFuture(answer(asked, response)));
    }

    private static ApiMessage answer(SyncGroupRequestData asked, Response response) {
        return response instanceof Response.ClassicSynced synced
                ? new SyncGroupResponseData()
                        .setProtocolType(asked.protocolType())
                        .setProtocolName(asked.protocolName())
                        .setAssignment(EmbeddedProtocol.bytesOf(synced.assignment(), synced.version()))
                : refusal(ClassicTraffic.errorOf(response));
    }

    private static ApiMessage refusal(Errors error) {
        return new SyncGroupResponseData().setErrorCode(error.code());
    }
}
