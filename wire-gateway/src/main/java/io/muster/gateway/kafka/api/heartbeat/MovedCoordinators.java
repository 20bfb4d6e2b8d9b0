package io.muster.gateway.kafka.api.heartbeat;

import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.LiveBrokers;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.common.UpstreamCoordinators;
import io.muster.gateway.kafka.order.OrderingKey;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Answers a consumer's heartbeat with NOT_COORDINATOR once another live broker has its group's offsets (ADR 6). The heartbeat is decided
 * first, so the session is renewed; to the member, the real response is lost.
 */
record MovedCoordinators(ConsumerGroupHeartbeatApi api, LiveBrokers live) implements Api {
    /** A response waits this long for the broker to name the coordinator. */
    private static final Duration LOOKUP_TIMEOUT = Duration.ofMillis(500);

    @Override
    public OrderingKey orderingKey(KafkaRequest request) throws MalformedRequestException {
        return api.orderingKey(request);
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        ConsumerGroupHeartbeatRequestData asked = request.body(ConsumerGroupHeartbeatRequestData.class);
        Route.Answer decided = (Route.Answer) api.route(request, session);
        return new Route.Answer(
                decided.message()
                        .thenCompose(
                                answer -> unlessMoved(asked, (ConsumerGroupHeartbeatResponseData) answer, session)),
                decided.late());
    }

    private CompletableFuture<ApiMessage> unlessMoved(
            ConsumerGroupHeartbeatRequestData asked, ConsumerGroupHeartbeatResponseData answer, ClientSession session) {
        if (!mayBeLost(asked, answer)
                || !isWorthALookup(asked, answer, session)
                || live.isKnownSilent(session.brokerId())
                || live.otherThan(session.brokerId()).isEmpty()) {
            return CompletableFuture.completedFuture(answer);
        }
        CompletableFuture<Boolean> lookup = UpstreamCoordinators.of(List.of(asked.groupId()), session.upstream())
                .thenApply(results -> results.values().stream().anyMatch(result -> isElsewhere(result, session)));
        return session.thread()
                .orTimeout(lookup, LOOKUP_TIMEOUT)
                .exceptionally(unknown -> false)
                .thenApply(moved -> moved
                        ? new ConsumerGroupHeartbeatResponseData().setErrorCode(Errors.NOT_COORDINATOR.code())
                        : answer);
    }

    /** A member survives the loss of one new epoch, but not of two. A full heartbeat may already follow such a loss. */
    private static boolean mayBeLost(
            ConsumerGroupHeartbeatRequestData asked, ConsumerGroupHeartbeatResponseData answer) {
        return answer.errorCode() == Errors.NONE.code()
                && asked.memberEpoch() > 0
                && (answer.memberEpoch() == asked.memberEpoch() || !isFull(asked));
    }

    /** A member fetches offsets for its new partitions. The permission check of a full heartbeat has just asked the broker. */
    private static boolean isWorthALookup(
            ConsumerGroupHeartbeatRequestData asked, ConsumerGroupHeartbeatResponseData answer, ClientSession session) {
        return session.permissions().takeNotCoordinator(asked.groupId())
                || (answer.assignment() != null && !isFull(asked));
    }

    private static boolean isFull(ConsumerGroupHeartbeatRequestData asked) {
        return asked.rebalanceTimeoutMs() != -1;
    }

    /** FindCoordinator would send the member back here if the coordinator is silent or there is none. */
    private boolean isElsewhere(UpstreamCoordinators.CoordinatorResult result, ClientSession session) {
        return result.error() == Errors.NONE
                && result.brokerId() != session.brokerId()
                && !live.isKnownSilent(result.brokerId())
                && live.brokers().advertised(result.brokerId()).isPresent();
    }
}
