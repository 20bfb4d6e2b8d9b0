package io.muster.gateway.upstream;

import io.muster.support.Futures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.protocol.Errors;

/** The upstream cluster could not be asked, or did not answer in time; whether it did what was asked is unknown. */
public final class UpstreamException extends Exception {
    private static final long serialVersionUID = 1L;

    public UpstreamException(String message) {
        super(message);
    }

    public UpstreamException(String message, Throwable cause) {
        super(message, cause);
    }

    /** @param what the rest of a sentence about the broker */
    public static UpstreamException at(Node broker, String what) {
        return new UpstreamException(nameOf(broker) + " " + what);
    }

    public static UpstreamException timedOut(Node broker, String what) {
        return new UpstreamException(nameOf(broker) + " " + what, new TimeoutException());
    }

    public static UpstreamException answered(Errors error) {
        return new UpstreamException("the broker answers " + error.name(), error.exception());
    }

    /** A broker that throttles does answer, so this is no {@code UpstreamException}. */
    public static ThrottlingQuotaExceededException throttled(Node broker, int throttleMillis) {
        return new ThrottlingQuotaExceededException(
                throttleMillis,
                nameOf(broker) + " throttles Muster's own requests for " + throttleMillis
                        + " ms; raise the quota of Muster's principal or of the client id muster");
    }

    public static UpstreamException refusedLogin(Node broker, AuthenticationException refusal) {
        return new UpstreamException(nameOf(broker) + " refused Muster's principal: " + refusal.getMessage(), refusal);
    }

    /** Whether a broker has rejected the credentials, or the TLS handshake has failed. */
    public static boolean isRefusedLogin(Throwable failure) {
        return Futures.unwrap(failure).getCause() instanceof AuthenticationException;
    }

    /** Waits for the result of a call. Never on the client's thread. */
    public static <T> T await(CompletableFuture<T> call) throws UpstreamException {
        try {
            return call.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UpstreamException("interrupted while waiting for a broker", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof KafkaException failure) {
                throw new UpstreamException(String.valueOf(failure.getMessage()), failure);
            }
            if (e.getCause() instanceof UpstreamException failure) {
                throw failure;
            }
            throw new CompletionException(e.getCause());
        }
    }

    private static String nameOf(Node broker) {
        return "the broker at " + broker.host() + ":" + broker.port();
    }
}
