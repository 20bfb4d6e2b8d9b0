package io.muster.gateway.kafka.api.offsets;

import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.message.KafkaRequest;
import io.muster.gateway.kafka.order.OrderingKey;
import io.muster.gateway.kafka.order.OrderingKey.Kind;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Forwards transaction requests in order. The end of a transaction waits for the connection's transactional commits, and the next
 * transaction waits for that end.
 */
public record TransactionRequests(ApiKeys key, Kind kind) implements Api {
    public static List<Api> all() {
        return List.of(
                new TransactionRequests(ApiKeys.ADD_PARTITIONS_TO_TXN, Kind.TRANSACTION_PART),
                new TransactionRequests(ApiKeys.ADD_OFFSETS_TO_TXN, Kind.TRANSACTION_PART),
                new TransactionRequests(ApiKeys.END_TXN, Kind.TRANSACTION_END),
                new TransactionRequests(ApiKeys.INIT_PRODUCER_ID, Kind.TRANSACTION_END));
    }

    @Override
    public OrderingKey orderingKey(KafkaRequest request) {
        return OrderingKey.ofAllGroups(kind, true);
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) {
        return Route.Forward.UNREAD;
    }
}
