package io.muster.gateway.kafka.api.common;

import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.order.OrderingKey;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import io.muster.gateway.upstream.UpstreamVersions;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Passes the versions of an API that Kafka 4.0 removed (KIP-896) to an upstream that still has them. Muster cannot read these requests.
 * The claim keeps such commits out of Muster's groups, as it does with those that are sent to the brokers directly.
 *
 * @param api handles all other versions
 */
public record RemovedVersions(Api api, UpstreamVersions versions) implements Api {

    @Override
    public OrderingKey orderingKey(KafkaRequest request) throws MalformedRequestException {
        return isRemoved(request) ? OrderingKey.NONE : api.orderingKey(request);
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        return isRemoved(request) && request.version() >= versions.min(session.brokerId(), request.api())
                ? Route.Forward.UNREAD
                : api.route(request, session);
    }

    @Override
    public Optional<ApiMessage> responseIfLate(KafkaRequest request) throws MalformedRequestException {
        return api.responseIfLate(request);
    }

    private boolean isRemoved(KafkaRequest request) {
        return request.version() < request.api().oldestVersion();
    }
}
