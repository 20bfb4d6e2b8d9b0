package io.muster.gateway.broker.seek;

import io.muster.core.message.BrokerOutcome;
import io.muster.support.Futures;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** Ends a seek's operation for good. The message is a sentence for the operator. */
final class SeekRefusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    SeekRefusal(String message) {
        super(message, null, false, false);
    }

    static SeekRefusal unauthorized(String topic) {
        return new SeekRefusal("Muster's own principal needs READ on topic " + topic
                + " to count its records and to commit its offsets.");
    }

    /** An error that a repetition cannot overcome ends the seek. An outdated identity is not one: the next try follows a fence. */
    static RuntimeException orRetry(Errors error, TopicPartition partition) {
        String answered = "brokers answered " + error.name() + " for " + partition;
        return switch (error) {
            case TOPIC_AUTHORIZATION_FAILED -> unauthorized(partition.topic());
            case INVALID_COMMIT_OFFSET_SIZE, OFFSET_METADATA_TOO_LARGE, UNSUPPORTED_FOR_MESSAGE_FORMAT ->
                new SeekRefusal("The " + answered + ".");
            case UNSTABLE_OFFSET_COMMIT ->
                SeekPartitions.unavailable("an open transaction has an offset of " + partition);
            default -> SeekPartitions.unavailable("the " + answered);
        };
    }

    /** Passes any other failure on. */
    static CompletableFuture<BrokerOutcome> toOutcome(Throwable failure) {
        return Futures.unwrap(failure) instanceof SeekRefusal refusal
                ? CompletableFuture.completedFuture(
                        new BrokerOutcome.OffsetsRefused(String.valueOf(refusal.getMessage())))
                : CompletableFuture.failedFuture(failure);
    }
}
