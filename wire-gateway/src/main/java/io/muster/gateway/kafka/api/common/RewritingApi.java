package io.muster.gateway.kafka.api.common;

import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.message.KafkaFrames;
import io.muster.gateway.kafka.message.KafkaRequest;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * An API whose requests are passed, and whose responses are changed on the way.
 *
 * @param firstVersion older versions have nothing to change
 * @param change changes the response in place; false if nothing was to change
 */
public record RewritingApi(ApiKeys key, int firstVersion, Predicate<ApiMessage> change) implements Api {
    @Override
    public Route route(KafkaRequest request, ClientSession session) {
        return request.version() < firstVersion
                ? Route.Forward.UNREAD
                : Route.Forward.rewritten(rewrite(key, request.version(), change));
    }

    /** For a rewrite that only takes note of a response: one above this size passes unread. */
    static Route.ResponseRewrite unlessLarge(int maxBytes, Route.ResponseRewrite noting) {
        return new Route.ResponseRewrite() {
            @Override
            public Optional<ApiMessage> rewrite(ByteBuffer body) {
                return noting.rewrite(body);
            }

            @Override
            public boolean appliesTo(ByteBuffer[] frame) {
                return Arrays.stream(frame).mapToInt(ByteBuffer::remaining).sum() <= maxBytes;
            }
        };
    }

    public static Route.ResponseRewrite rewrite(ApiKeys key, short version, Predicate<ApiMessage> change) {
        return body -> {
            ApiMessage response = KafkaFrames.readResponse(body, key, version);
            return change.test(response) ? Optional.of(response) : Optional.empty();
        };
    }
}
