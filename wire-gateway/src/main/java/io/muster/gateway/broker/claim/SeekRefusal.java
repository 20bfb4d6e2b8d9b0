package io.muster.gateway.broker.claim;

import io.muster.core.message.ClaimOutcome;
import io.muster.support.Futures;
import java.util.concurrent.CompletableFuture;

/** Ends a seek's operation for good. The message is a sentence for the operator. */
final class SeekRefusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    SeekRefusal(String message) {
        super(message, null, false, false);
    }

    static SeekRefusal unauthorized(String topic) {
        return new SeekRefusal("Muster's own principal needs READ on topic " + topic + " to commit its offsets.");
    }

    /** Passes any other failure on. */
    static CompletableFuture<ClaimOutcome> toOutcome(Throwable failure) {
        return Futures.unwrap(failure) instanceof SeekRefusal refusal
                ? CompletableFuture.completedFuture(
                        new ClaimOutcome.OffsetsRefused(String.valueOf(refusal.getMessage())))
                : CompletableFuture.failedFuture(failure);
    }
}
