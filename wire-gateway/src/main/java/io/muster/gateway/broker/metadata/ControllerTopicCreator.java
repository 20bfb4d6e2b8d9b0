package io.muster.gateway.broker.metadata;

import io.muster.gateway.broker.BrokerCalls;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.upstream.TopicCreator;
import io.muster.gateway.upstream.UpstreamException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.CreateTopicsRequest;

/** Sends CreateTopics to the broker that upstream names as its controller, as Muster's own principal. */
public final class ControllerTopicCreator implements TopicCreator {
    private static final int TIMEOUT_MILLIS = 5_000;

    private final BrokerClient client;
    private final BrokerCalls metadata;
    private final BrokerCalls creations;

    public ControllerTopicCreator(BrokerClient client) {
        this.client = client;
        this.metadata = new BrokerCalls(client, TIMEOUT_MILLIS);
        this.creations = new BrokerCalls(client, TIMEOUT_MILLIS);
    }

    @Override
    public CompletableFuture<ApiMessage> create(CreateTopicsRequestData request) {
        int timeoutMillis = request.timeoutMs() + TIMEOUT_MILLIS;
        return client.brokers()
                .askAny(this::controllerKnownTo)
                .thenCompose(controller -> creations.use(
                        controller,
                        connection -> connection.call(new CreateTopicsRequest.Builder(request), timeoutMillis)))
                .thenApply(AbstractResponse::data);
    }

    @Override
    public boolean replacesClients() {
        return client.config().shared().contains(UpstreamConfig.SharedRight.INTERNAL_TOPICS);
    }

    private CompletableFuture<Node> controllerKnownTo(Node broker) {
        return metadata.metadata(broker, List.of())
                .thenCompose(response -> response.controller() == null
                        ? CompletableFuture.failedFuture(new UpstreamException("upstream has no controller"))
                        : CompletableFuture.completedFuture(response.controller()));
    }
}
