package io.muster.gateway.proxy;

import io.muster.gateway.kafka.message.KafkaFrames;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Logs one client's upstream connection in with the credentials of the client's certificate: on each new connection, and again when the
 * session is about to end (KIP-368). The client notices neither. Confined to the client's event loop.
 */
public final class ScramLogin {
    /** Of both SaslHandshake and SaslAuthenticate; Kafka has them since 2.2. */
    private static final short VERSION = 1;

    private static final String CLIENT_ID = "muster-login";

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
    public ScramLogin(ScramCredentials credentials, Executor loop, Executor hashing, Consumer<String> onRefused) {
        this.credentials = credentials;
        this.loop = loop;
        this.hashing = hashing;
        this.onRefused = onRefused;
    }

    /** Whether the next request must wait for a new session. A broker renews even an expired one, so idle connections need no timer. */
    boolean isDue() {
        return sessionNanos > 0 && System.nanoTime() - loggedInNanos > sessionNanos * RENEW_AFTER;
    }

    /** Runs one exchange, and reports its failure or success later, on the event loop. A refusal closes the connection for good. */
    void run(ProxyConnection connection, Consumer<Optional<IOException>> onEnded) {
        var unused = call(connection, new SaslHandshakeRequestData().setMechanism(credentials.mechanism()))
                .thenCompose(answer -> {
                    requireSuccess(((SaslHandshakeResponseData) answer).errorCode());
                    return respond(connection, credentials.newClient(), new SaslAuthenticateResponseData());
                })
                .whenCompleteAsync(
                        (lifetimeMillis, failure) -> {
                            if (failure == null) {
                                loggedInNanos = System.nanoTime();
                                sessionNanos = TimeUnit.MILLISECONDS.toNanos(lifetimeMillis);
                            }
                            onEnded.accept(Optional.ofNullable(failure).map(cause -> onFailure(connection, cause)));
                        },
                        loop);
    }

    /** Answers challenges until the broker has proved itself. Completes with the session's lifetime in milliseconds, 0 if it has no end. */
    private CompletableFuture<Long> respond(
            ProxyConnection connection, SaslClient sasl, SaslAuthenticateResponseData challenge) {
        requireSuccess(challenge.errorCode());
        return CompletableFuture.supplyAsync(() -> evaluate(sasl, challenge.authBytes()), hashing)
                .thenComposeAsync(
                        response -> sasl.isComplete()
                                ? CompletableFuture.completedFuture(challenge.sessionLifetimeMs())
                                : call(connection, new SaslAuthenticateRequestData().setAuthBytes(response))
                                        .thenCompose(
                                                next -> respond(connection, sasl, (SaslAuthenticateResponseData) next)),
                        loop);
    }

    private IOException onFailure(ProxyConnection connection, Throwable failure) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        if (cause instanceof IOException lost) {
            return lost;
        }
        String reason = "the login as " + credentials + " failed: " + cause.getMessage();
        onRefused.accept(reason);
        IOException refusal = new IOException(reason);
        connection.abort(refusal);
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

    private static CompletableFuture<ApiMessage> call(ProxyConnection connection, ApiMessage request) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        CompletableFuture<ApiMessage> answer = new CompletableFuture<>();
        connection.sendInExchange(
                Unpooled.wrappedBuffer(KafkaFrames.request(api, VERSION, CLIENT_ID, 0, request)),
                Optional.of(new ClientCalls.DecodingReply(api, VERSION, answer)));
        return answer;
    }
}
