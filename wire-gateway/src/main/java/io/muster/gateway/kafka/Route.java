package io.muster.gateway.kafka;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;

/** How a request is handled. */
public sealed interface Route {
    /**
     * Forwards the request to the upstream broker unchanged.
     *
     * @param hasResponse whether there is a response at all (none for a Produce with acks=0)
     * @param rewrite the change to make to the response, if any
     * @param whenUnreachable the answer when upstream cannot be reached; without one the client's connection is closed
     * @param whenSilent the fallback when upstream does not respond; without one the client's connection is closed after a timeout
     */
    record Forward(
            boolean hasResponse,
            Optional<ResponseRewrite> rewrite,
            Optional<Supplier<ApiMessage>> whenUnreachable,
            Optional<WhenSilent> whenSilent)
            implements Route {
        public static final Forward UNREAD = new Forward(true, Optional.empty(), Optional.empty(), Optional.empty());
        public static final Forward WITHOUT_RESPONSE =
                new Forward(false, Optional.empty(), Optional.empty(), Optional.empty());

        public static Forward rewritten(ResponseRewrite rewrite) {
            return new Forward(true, Optional.of(rewrite), Optional.empty(), Optional.empty());
        }

        /** Adds a fallback answer for an unreachable or silent broker. */
        public Forward orWhenUnreachable(Supplier<ApiMessage> answer) {
            return new Forward(hasResponse, rewrite, Optional.of(answer), Optional.of(() -> Optional.of(answer.get())));
        }

        /** Adds a fallback for a broker that accepts the request but does not respond. */
        public Forward orWhenSilent(WhenSilent fallback) {
            return new Forward(hasResponse, rewrite, whenUnreachable, Optional.of(fallback));
        }
    }

    /**
     * Answers with this message. If it fails, the client's connection is closed.
     *
     * @param late the replacement if the message waits too long behind earlier replies
     */
    record Answer(CompletableFuture<ApiMessage> message, Optional<Supplier<ApiMessage>> late) implements Route {
        public static Answer of(ApiMessage message) {
            return new Answer(CompletableFuture.completedFuture(message), Optional.empty());
        }

        public static Answer of(CompletableFuture<ApiMessage> message) {
            return new Answer(message, Optional.empty());
        }
    }

    /** The fallback for a client that waits for a silent broker. */
    interface WhenSilent {
        /** The answer; empty if the client's connection is to be closed, so that it asks another broker. */
        Optional<ApiMessage> answer();
    }

    /** Changes a response on its way to the client. */
    interface ResponseRewrite {
        /**
         * The response to send instead, or empty to send it as it is.
         *
         * @param body the response without its header
         */
        Optional<ApiMessage> rewrite(ByteBuffer body);

        /** Replaces or confirms what {@link #rewrite} has returned, or a fallback. It completes on any thread, within a bound, and never fails. */
        default CompletableFuture<ApiMessage> review(ApiMessage rewritten) {
            return CompletableFuture.completedFuture(rewritten);
        }

        /** Whether the frame that consists of these pieces needs {@link #rewrite}. */
        default boolean appliesTo(ByteBuffer[] frame) {
            return true;
        }

        /** Edits one frame piece by piece instead, without changing its size; empty if the whole response is needed. */
        default Optional<Consumer<ByteBuffer>> inPlace() {
            return Optional.empty();
        }
    }
}
