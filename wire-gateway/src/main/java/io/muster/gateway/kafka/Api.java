package io.muster.gateway.kafka;

import io.muster.gateway.kafka.order.OrderingKey;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiMessage;

/** One Kafka API that is not simply passed through. Shared by all connections. */
public interface Api {
    /** Forwards every request without reading it. */
    Api UNREAD = (request, session) -> Route.Forward.UNREAD;

    /**
     * Classifies a request for ordering. Called on the connection's event loop when the request arrives; must not block.
     *
     * @throws MalformedRequestException if the connection must be closed
     */
    default OrderingKey orderingKey(KafkaRequest request) throws MalformedRequestException {
        return OrderingKey.NONE;
    }

    /**
     * Routes a request once earlier ones allow it to start. Called on the connection's event loop; must not block.
     *
     * @throws MalformedRequestException if the connection must be closed
     */
    Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException;

    /**
     * The answer to a request that waited past its deadline; empty if it should run anyway.
     *
     * @throws MalformedRequestException if the connection must be closed
     */
    default Optional<ApiMessage> responseIfLate(KafkaRequest request) throws MalformedRequestException {
        return Optional.empty();
    }
}
