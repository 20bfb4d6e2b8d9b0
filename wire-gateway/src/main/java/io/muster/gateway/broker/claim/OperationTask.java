package io.muster.gateway.broker.claim;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.gateway.coordinator.OperationExecutor;
import io.muster.gateway.upstream.UpstreamException;
import io.muster.runtime.port.Requester;
import io.muster.support.Futures;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One broker operation on its way. Sees to it that nothing is reported after the end. Any thread. */
final class OperationTask {
    private static final Logger LOG = LoggerFactory.getLogger(OperationTask.class);

    private static final BrokerOutcome GIVEN_UP = new BrokerOutcome.Unavailable("given up before it was sent");

    private final OperationExecutor.Task request;
    private final BooleanSupplier givenUp;
    private final Consumer<BrokerOutcome> report;
    private final CompletableFuture<OperationTask> prioritized = new CompletableFuture<>();

    @GuardedBy("this")
    private boolean begun;

    @GuardedBy("this")
    private boolean ended;

    OperationTask(OperationExecutor.Task request, BooleanSupplier givenUp, Consumer<BrokerOutcome> report) {
        this.request = request;
        this.givenUp = givenUp;
        this.report = report;
    }

    String groupId() {
        return request.groupId();
    }

    BrokerOperation operation() {
        return request.operation();
    }

    Requester requester() {
        return request.requester();
    }

    ClaimMarks marks() {
        return request.marks();
    }

    /** Returns whether a request may be sent: an operation that was given up does not begin, and one that began is completed. */
    synchronized boolean begin() {
        begun = begun || !givenUp.getAsBoolean();
        return begun;
    }

    /** Completes when somebody begins to wait for a deferred join, with the request that takes its provisional identity. */
    CompletableFuture<OperationTask> prioritized() {
        return prioritized;
    }

    synchronized boolean hasEnded() {
        return ended;
    }

    /** Does nothing after a final outcome. */
    synchronized void report(BrokerOutcome outcome) {
        if (!ended) {
            ended = outcome.isFinal();
            report.accept(outcome);
        }
    }

    /** The outcome after a failure; logs the failure if it is a defect. */
    synchronized BrokerOutcome outcomeOf(Throwable failure) {
        Throwable cause = Futures.unwrap(failure);
        if (cause instanceof UpstreamException || cause instanceof KafkaException) {
            return !begun && givenUp.getAsBoolean()
                    ? GIVEN_UP
                    : new BrokerOutcome.Unavailable(String.valueOf(cause.getMessage()));
        }
        LOG.atError().addKeyValue("groupId", request.groupId()).setCause(cause).log("a broker operation failed");
        return new BrokerOutcome.Unavailable("internal error: " + cause);
    }
}
