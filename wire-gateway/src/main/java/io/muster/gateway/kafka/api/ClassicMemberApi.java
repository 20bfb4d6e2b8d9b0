package io.muster.gateway.kafka.api;

import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.KafkaRequest;
import io.muster.gateway.kafka.MalformedRequestException;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.order.Concern;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Heartbeat and SyncGroup of the classic protocol. An owned group has no classic members, so both are refused as Kafka refuses them.
 *
 * @param error chooses the error from the request and its version
 */
record ClassicMemberApi<M extends ApiMessage>(
        Coordinator coordinator,
        ApiKeys key,
        Class<M> type,
        Function<M, String> groupId,
        BiFunction<M, Short, Errors> error,
        Function<Errors, ApiMessage> refusal)
        implements Api {
    private static final short FIRST_SYNC_WITH_PROTOCOL = 5;

    static Api heartbeat(Coordinator coordinator) {
        return new ClassicMemberApi<>(
                coordinator,
                ApiKeys.HEARTBEAT,
                HeartbeatRequestData.class,
                HeartbeatRequestData::groupId,
                (request, version) -> Errors.UNKNOWN_MEMBER_ID,
                error -> new HeartbeatResponseData().setErrorCode(error.code()));
    }

    static Api syncGroup(Coordinator coordinator) {
        return new ClassicMemberApi<>(
                coordinator,
                ApiKeys.SYNC_GROUP,
                SyncGroupRequestData.class,
                SyncGroupRequestData::groupId,
                ClassicMemberApi::syncError,
                error -> new SyncGroupResponseData().setErrorCode(error.code()));
    }

    private static Errors syncError(SyncGroupRequestData request, short version) {
        boolean hasProtocol = request.protocolType() != null && request.protocolName() != null;
        return hasProtocol || version < FIRST_SYNC_WITH_PROTOCOL
                ? Errors.UNKNOWN_MEMBER_ID
                : Errors.INCONSISTENT_GROUP_PROTOCOL;
    }

    @Override
    public Concern concern(KafkaRequest request) throws MalformedRequestException {
        String id = groupId.apply(request.body(type));
        return Concern.of(Concern.Kind.CLASSIC, id, !coordinator.owns(id));
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        M body = request.body(type);
        String id = groupId.apply(body);
        return coordinator.owns(id)
                ? Route.Answer.of(Answers.forReader(session, id, error.apply(body, request.version()), refusal))
                : Route.Pass.UNREAD;
    }
}
