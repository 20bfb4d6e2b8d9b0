package io.muster.gateway.kafka.api.proxy;

import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.ClientTrait;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.message.KafkaRequest;
import io.muster.gateway.kafka.message.MalformedRequestException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Decides when librdkafka's connection is ready, which it is with the response to ApiVersions. It then sends the commits that it has queued
 * at once, and the older ones that have failed after a back-off (ADR 11). So it gets no response in place of a broker that refuses the
 * connection, and a late one if it may be backing off.
 */
record ReturningCommitters(ApiVersionsApi api) implements Api {
    /** With the default {@code retry.backoff.ms}, the last retry of a commit waits up to 240 ms. */
    private static final Duration BACKOFF = Duration.ofMillis(250);

    /** librdkafka counts on from one connection to the next. A first connection has nothing to repeat. */
    private static final int FIRST_CORRELATION_ID = 1;

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        Route route = api.route(request, session);
        if (!(route instanceof Route.Forward usual) || !session.software().has(ClientTrait.REPEATS_COMMITS)) {
            return route;
        }
        boolean mayRepeat = request.correlationId() > FIRST_CORRELATION_ID && session.followsFailedCommits();
        return new Route.Forward(
                true,
                usual.rewrite().map(rewrite -> mayRepeat ? new Delayed(rewrite, session) : rewrite),
                Optional.empty(),
                usual.whenSilent());
    }

    private record Delayed(Route.ResponseRewrite usual, ClientSession session) implements Route.ResponseRewrite {
        @Override
        public Optional<ApiMessage> rewrite(ByteBuffer body) {
            return usual.rewrite(body);
        }

        @Override
        public CompletableFuture<ApiMessage> review(ApiMessage rewritten) {
            CompletableFuture<ApiMessage> later = new CompletableFuture<>();
            var unused = session.thread().schedule(BACKOFF, () -> later.complete(rewritten));
            return later;
        }
    }
}
