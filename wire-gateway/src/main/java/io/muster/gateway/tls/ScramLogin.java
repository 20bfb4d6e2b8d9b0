package io.muster.gateway.tls;

import io.muster.support.Futures;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Logs one client's upstream connection in with the credentials of the client's certificate: on each new connection, and again when the
 * session is about to end (KIP-368). The client notices neither. Confined to the client's event loop.
 */
public final class ScramLogin implements UpstreamLogin {

    /** The rest of a session is for requests that wait at the broker behind a long poll. */
    private static final double RENEW_AFTER = 0.75;

    private final ScramCredentials credentials;
    private final Executor loop;
    private final Executor hashing;
    private final Consumer<String> onRefused;
    private long loggedInNanos;
    private long sessionNanos;

    /**
     * @param hashing salts the password, which takes too long for an event loop
     * @param onRefused receives the reason if the broker rejects the credentials, or fails to prove that it knows them
     */
    ScramLogin(ScramCredentials credentials, Executor loop, Executor hashing, Consumer<String> onRefused) {
        this.credentials = credentials;
        this.loop = loop;
        this.hashing = hashing;
        this.onRefused = onRefused;
    }

    /** Whether the next request must wait for a new session. A broker renews even an expired one, so idle connections need no timer. */
    public boolean isDue() {
        return sessionNanos > 0 && System.nanoTime() - loggedInNanos > sessionNanos * RENEW_AFTER;
    }

    /**
     * Runs one exchange, and reports its failure or success later, on the event loop.
     *
     * @param call sends a request of the exchange
     * @param abort closes the connection for good, after a refusal
     */
    public void run(
            Function<ApiMessage, CompletableFuture<ApiMessage>> call,
            Consumer<IOException> abort,
            Consumer<Optional<IOException>> onEnded) {
        var _ = call.apply(new SaslHandshakeRequestData().setMechanism(credentials.mechanism()))
                .thenCompose(answer -> {
                    requireSuccess(((SaslHandshakeResponseData) answer).errorCode());
                    return respond(call, credentials.newClient(), new SaslAuthenticateResponseData());
                })
                .whenCompleteAsync(
                        (lifetimeMillis, failure) -> {
                            if (failure == null) {
                                loggedInNanos = System.nanoTime();
                                sessionNanos = TimeUnit.MILLISECONDS.toNanos(lifetimeMillis);
                            }
                            onEnded.accept(Optional.ofNullable(failure).map(cause -> onFailure(abort, cause)));
                        },
                        loop);
    }

    /** Answers challenges until the broker has proved itself. Completes with the session's lifetime in milliseconds, 0 if it has no end. */
    private CompletableFuture<Long> respond(
            Function<ApiMessage, CompletableFuture<ApiMessage>> call,
            SaslClient sasl,
            SaslAuthenticateResponseData challenge) {
        requireSuccess(challenge.errorCode());
        return CompletableFuture.supplyAsync(() -> evaluate(sasl, challenge.authBytes()), hashing)
                .thenComposeAsync(
                        response -> sasl.isComplete()
                                ? CompletableFuture.completedFuture(challenge.sessionLifetimeMs())
                                : call.apply(new SaslAuthenticateRequestData().setAuthBytes(response))
                                        .thenCompose(next -> respond(call, sasl, (SaslAuthenticateResponseData) next)),
                        loop);
    }

    private IOException onFailure(Consumer<IOException> abort, Throwable failure) {
        Throwable cause = Futures.unwrap(failure);
        if (cause instanceof IOException lost) {
            return lost;
        }
        String reason = "the login as " + credentials + " failed: " + cause.getMessage();
        onRefused.accept(reason);
        IOException refusal = new IOException(reason);
        abort.accept(refusal);
        return refusal;
    }

    private static byte[] evaluate(SaslClient sasl, byte[] challenge) {
        try {
            return sasl.evaluateChallenge(challenge);
        } catch (SaslException e) {
            throw new SaslAuthenticationException("the broker's answer is not valid", e);
        }
    }

    private static void requireSuccess(short errorCode) {
        Errors.forCode(errorCode).maybeThrow();
    }
}
