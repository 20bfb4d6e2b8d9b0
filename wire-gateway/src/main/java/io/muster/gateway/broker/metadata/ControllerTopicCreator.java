package io.muster.gateway.broker.metadata;

import io.muster.gateway.broker.BrokerSession;
import io.muster.gateway.broker.KnownBrokers;
import io.muster.gateway.broker.SessionPool;
import io.muster.gateway.broker.UpstreamException;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.kafka.TopicCreator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.CreateTopicsRequest;

/** Sends CreateTopics to the broker that upstream names as its controller, as Muster's own principal. */
public final class ControllerTopicCreator implements TopicCreator, AutoCloseable {
    private static final int CONNECTIONS = 2;
    private static final int TIMEOUT_MILLIS = 5_000;

    private final KnownBrokers brokers;
    private final SessionPool sessions;
    private final boolean replacesClients;

    public ControllerTopicCreator(UpstreamConfig config, KnownBrokers brokers) {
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
        return brokers.askAny(broker -> Optional.ofNullable(brokers.metadata(session, broker, List.of(), TIMEOUT_MILLIS)
                        .controller())
                .orElseThrow(() -> new UpstreamException("upstream has no controller")));
    }
}
