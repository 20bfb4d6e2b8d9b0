package io.muster.gateway.broker.claim;

import io.muster.core.message.ClaimOperation;
import io.muster.core.message.ClaimOutcome;
import io.muster.core.value.ClaimMarks;
import io.muster.gateway.broker.UpstreamException;
import io.muster.gateway.coordinator.ClaimExecutor;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One claim operation on its way. Sees to it that nothing is reported after the end. Any thread. */
final class ClaimTask {
    private static final Logger LOG = LoggerFactory.getLogger(ClaimTask.class);

    private static final ClaimOutcome GIVEN_UP = new ClaimOutcome.Unavailable("given up before it was sent");

    private final ClaimExecutor.Task asked;
    private final BooleanSupplier givenUp;
    private final Consumer<ClaimOutcome> report;
    private final CompletableFuture<Boolean> hurried = new CompletableFuture<>();
    private boolean begun;
    private boolean ended;

    ClaimTask(ClaimExecutor.Task asked, BooleanSupplier givenUp, Consumer<ClaimOutcome> report) {
        this.asked = asked;
        this.givenUp = givenUp;
        this.report = report;
    }

    String groupId() {
        return asked.groupId();
    }

    ClaimOperation operation() {
        return asked.operation();
    }

    ClaimMarks marks() {
        return asked.marks();
    }

    /** Returns whether a request may be sent: an operation that was given up does not begin, and one that began is completed. */
    synchronized boolean begin() {
        begun = begun || !givenUp.getAsBoolean();
        return begun;
    }

    /** Completes when somebody begins to wait for a deferred join. */
    CompletableFuture<Boolean> hurried() {
        return hurried;
    }

    synchronized boolean hasEnded() {
        return ended;
    }

    /** Reports an outcome that is not the end. */
    synchronized void progress(ClaimOutcome outcome) {
        if (!ended) {
            report.accept(outcome);
        }
    }

    /** Does nothing after the first time. */
    synchronized void end(ClaimOutcome outcome) {
        if (!ended) {
            ended = true;
            report.accept(outcome);
        }
    }

    /** The outcome after a failure; logs the failure if it is a defect. */
    synchronized ClaimOutcome outcomeOf(Throwable failure) {
        Throwable cause = UpstreamException.unwrap(failure);
        if (cause instanceof UpstreamException || cause instanceof KafkaException) {
            return !begun && givenUp.getAsBoolean()
                    ? GIVEN_UP
                    : new ClaimOutcome.Unavailable(String.valueOf(cause.getMessage()));
        }
        LOG.atError().addKeyValue("groupId", asked.groupId()).setCause(cause).log("a claim operation failed");
        return new ClaimOutcome.Unavailable("internal error: " + cause);
    }
}
