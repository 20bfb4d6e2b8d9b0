package io.muster.gateway.broker;

import io.muster.gateway.upstream.UpstreamException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.Node;

/** Connections to the brokers and a clock, on one thread. All futures complete on it, and {@link #schedule} and {@link #connect} need it. */
public interface BrokerNetwork extends Executor {
    void schedule(long delayMillis, Runnable task);

    /** Completes after the delay. Needs the network's thread. */
    default CompletableFuture<Void> after(long delayMillis) {
        CompletableFuture<Void> due = new CompletableFuture<>();
        schedule(delayMillis, () -> due.complete(null));
        return due;
    }

    /** The clock of {@link #schedule}. */
    long nanoTime();

    /** Starts {@code work} on the network's thread. */
    default <T> CompletableFuture<T> submit(Supplier<CompletableFuture<T>> work) {
        return CompletableFuture.completedFuture(work).thenComposeAsync(Supplier::get, this);
    }

    /**
     * Opens and authenticates a connection, which the caller must close. Fails with {@link UpstreamException}.
     *
     * @param timeoutMillis for each address of the broker's host
     */
    CompletableFuture<BrokerConnection> connect(Node broker, int timeoutMillis);
}
