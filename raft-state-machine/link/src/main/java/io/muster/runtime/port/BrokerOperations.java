package io.muster.runtime.port;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Carries broker operations to the upstream cluster by way of a connected gateway. */
public interface BrokerOperations {
    /**
     * Starts an operation and returns at once. {@code report} is called, on any thread, once with the end of the operation, and
     * before it with outcomes that are not final; at most once for {@link BrokerOperation.Prioritize}. Without a gateway the end is
     * {@link BrokerOutcome.Unavailable}.
     */
    void start(String groupId, BrokerOperation operation, Consumer<BrokerOutcome> report);

    /** The same for an operation that may come in thousands. */
    default void start(String groupId, BrokerOperation operation, Requester requester, Consumer<BrokerOutcome> report) {
        start(groupId, operation, report);
    }

    /** Whether any gateway is connected. */
    default boolean hasGateway() {
        return true;
    }

    /** Starts an operation that has only one outcome, and completes with it on any thread. */
    default CompletableFuture<BrokerOutcome> ask(String groupId, BrokerOperation operation) {
        CompletableFuture<BrokerOutcome> outcome = new CompletableFuture<>();
        start(groupId, operation, outcome::complete);
        return outcome;
    }
}
