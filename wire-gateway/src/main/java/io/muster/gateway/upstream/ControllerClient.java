package io.muster.gateway.upstream;

import io.muster.gateway.kafka.TopicCreator;
import io.muster.gateway.kafka.VirtualBrokers;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;

/** Sends CreateTopics to the broker that upstream names as its controller, as Muster's own principal. */
public final class ControllerClient implements TopicCreator, AutoCloseable {
    private static final int CONNECTIONS = 2;
    private static final int TIMEOUT_MILLIS = 5_000;

    private final VirtualBrokers brokers;
    private final SessionPool sessions;
    private final boolean replacesClients;

    /** @param brokers tells the upstream cluster from another one at a bootstrap address */
    public ControllerClient(UpstreamConfig config, VirtualBrokers brokers) {
        this.brokers = brokers;
        this.replacesClients = config.shared().contains(UpstreamConfig.SharedRight.INTERNAL_TOPICS);
        this.sessions = new SessionPool(config, "create-topics", CONNECTIONS);
    }

    @Override
    public CompletableFuture<ApiMessage> create(CreateTopicsRequestData request) {
        CompletableFuture<ApiMessage> answer = new CompletableFuture<>();
        try {
            sessions.execute(session -> send(session, request, answer), answer::completeExceptionally);
        } catch (RejectedExecutionException e) {
            answer.completeExceptionally(e);
        }
        return answer;
    }

    @Override
    public boolean replacesClients() {
        return replacesClients;
    }

    @Override
    public void close() {
        sessions.close();
    }

    private void send(BrokerSession session, CreateTopicsRequestData request, CompletableFuture<ApiMessage> answer) {
        try {
            int timeoutMillis = request.timeoutMs() + TIMEOUT_MILLIS;
            answer.complete(session.call(controller(session), new CreateTopicsRequest.Builder(request), timeoutMillis)
                    .data());
        } catch (UpstreamException e) {
            answer.completeExceptionally(e);
        }
    }

    private Node controller(BrokerSession session) throws UpstreamException {
        UpstreamException failure = new UpstreamException("upstream has no controller");
        for (Node broker : session.bootstrap()) {
            try {
                MetadataResponse metadata = (MetadataResponse)
                        session.call(broker, new MetadataRequest.Builder(List.of(), false), TIMEOUT_MILLIS);
                if (metadata.controller() != null && !brokers.isForeign(metadata.clusterId())) {
                    return metadata.controller();
                }
            } catch (UpstreamException e) {
                failure = e;
            }
        }
        throw failure;
    }
}
