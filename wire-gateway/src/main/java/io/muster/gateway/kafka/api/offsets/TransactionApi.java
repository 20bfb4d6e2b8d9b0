package io.muster.gateway.kafka.api.offsets;

import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.order.OrderingKey;
import io.muster.gateway.kafka.order.OrderingKey.Kind;
import io.muster.gateway.message.KafkaRequest;

/**
 * Forwards transaction requests in order. The end of a transaction waits for the connection's transactional commits, and the next
 * transaction waits for that end.
 */
record TransactionApi(Kind kind) implements Api {

    @Override
    public OrderingKey orderingKey(KafkaRequest request) {
        return OrderingKey.ofAllGroups(kind, true);
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) {
        return Route.Forward.UNREAD;
    }
}
