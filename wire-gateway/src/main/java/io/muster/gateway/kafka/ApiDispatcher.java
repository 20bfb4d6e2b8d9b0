package io.muster.gateway.kafka;

import io.muster.gateway.kafka.message.KafkaRequest;
import io.muster.gateway.kafka.message.MalformedRequestException;
import io.muster.gateway.kafka.order.OrderingKey;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Finds the API for a request. Requests without one are forwarded unread. */
public final class ApiDispatcher {
    private final Map<ApiKeys, Api> apis = new EnumMap<>(ApiKeys.class);

    /** @param apis at most one for each key */
    public ApiDispatcher(List<Api> apis) {
        for (Api api : apis) {
            if (this.apis.put(api.key(), api) != null) {
                throw new IllegalArgumentException("two classes for " + api.key());
            }
        }
    }

    /** Classifies a request for ordering; throws if the connection must be closed. */
    public OrderingKey orderingKey(KafkaRequest request) throws MalformedRequestException {
        Api api = apis.get(request.api());
        return api == null ? OrderingKey.NONE : api.orderingKey(request);
    }

    /** The answer to a request that waited past its deadline, unless it should run anyway; throws if the connection must be closed. */
    public Optional<ApiMessage> responseIfLate(KafkaRequest request) throws MalformedRequestException {
        Api api = apis.get(request.api());
        return api == null ? Optional.empty() : api.responseIfLate(request);
    }

    /** @throws MalformedRequestException if the connection must be closed */
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        Api api = apis.get(request.api());
        return api == null ? Route.Forward.UNREAD : api.route(request, session);
    }
}
