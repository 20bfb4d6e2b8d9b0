package io.muster.admin.call;

import io.grpc.Context;
import io.muster.support.DaemonThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Limits how much long work of one kind runs at a time. Calls get their permits in the order in which they ask.
 *
 * <p>The work runs on a platform thread. Virtual threads are not time-sliced, so on two cores an assignor and a read of the store would
 * otherwise keep every other call from running, even a status.
 */
public final class WorkLimit implements Executor, AutoCloseable {
    private final Semaphore permits;
    private final ExecutorService threads;

    public WorkLimit(String name, int permits) {
        this.permits = new Semaphore(permits, true);
        this.threads = DaemonThreads.cachedPool(name);
    }

    /**
     * Waits for a permit, and then for the work. A call that ends stops waiting for either, but work that has begun keeps its permit to its end.
     *
     * @param work has the call's gRPC context. It must not wait for another permit, or for another node's admin service or the brokers
     */
    public <T> T run(Supplier<T> work) {
        try {
            permits.acquire();
        } catch (InterruptedException _) {
            throw CallThreads.interrupted();
        }
        CompletableFuture<T> result;
        try {
            result = CompletableFuture.supplyAsync(() -> runAndRelease(work), Context.currentContextExecutor(threads));
        } catch (RejectedExecutionException _) {
            permits.release();
            throw CallThreads.stopping();
        }
        return CallThreads.await(result);
    }

    private <T> T runAndRelease(Supplier<T> work) {
        try {
            CallDeadlines.requireNotCancelled();
            return work.get();
        } finally {
            permits.release();
        }
    }

    /** For the steps of futures, which belong to no call. Returns at once. */
    @Override
    public void execute(Runnable task) {
        var _ = CallThreads.start(
                Context.ROOT,
                () -> run(() -> {
                    task.run();
                    return task;
                }));
    }

    /** Interrupts the work that runs, and refuses the rest. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
