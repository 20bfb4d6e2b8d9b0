package io.muster.admin.call;

import io.grpc.Context;
import io.grpc.Status;
import io.muster.support.Futures;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs an admin call and its parts on virtual threads. Each has the call's gRPC context, and is interrupted when that is cancelled: when the
 * caller has gone, its deadline has passed, the call is answered or the service is closed. Long work belongs under a {@link WorkLimit}.
 */
public final class CallThreads {
    private static final Executor THREADS =
            task -> Thread.ofVirtual().name("admin-call").start(task);

    private CallThreads() {}

    /** Starts a part of the current call, and returns at once. */
    public static <T> CompletableFuture<T> start(Supplier<T> work) {
        return start(Context.current(), work);
    }

    public static <T> CompletableFuture<T> start(Context context, Supplier<T> work) {
        return CompletableFuture.supplyAsync(
                () -> {
                    Thread thread = Thread.currentThread();
                    Context.CancellationListener interrupt = _ -> thread.interrupt();
                    context.addListener(interrupt, Runnable::run);
                    try {
                        return work.get();
                    } finally {
                        context.removeListener(interrupt);
                    }
                },
                context.fixedContextExecutor(THREADS));
    }

    /** Works on all items side by side, and returns the results in their order. A failure stops no other item, and is thrown at the end. */
    public static <I, T> List<T> all(Stream<I> items, Function<I, T> work) {
        return await(
                Futures.all(items.map(item -> start(() -> work.apply(item))).toList()));
    }

    /** Gives a part of the call a time limit. A part that is late goes on until the call ends. */
    public static <T> T within(long timeoutMillis, Supplier<T> work) {
        return await(start(work), timeoutMillis);
    }

    /** Returns the result, or throws the failure. Only a failure that is no {@link RuntimeException} stays in a {@link CompletionException}. */
    public static <T> T await(CompletableFuture<T> future) {
        return await(future, Long.MAX_VALUE);
    }

    /** @throws CompletionException with a {@link TimeoutException} if the time runs out */
    public static <T> T await(CompletableFuture<T> future, long timeoutMillis) {
        if (!isDoneWithin(future, timeoutMillis)) {
            throw new CompletionException(new TimeoutException());
        }
        try {
            return future.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    public static boolean isDoneWithin(CompletableFuture<?> future, long timeoutMillis) {
        try {
            future.get(timeoutMillis, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | CancellationException _) {
            return true;
        } catch (TimeoutException _) {
            return false;
        } catch (InterruptedException _) {
            throw interrupted();
        }
    }

    /** Throws why the call has ended. The thread stays interrupted, so that a caller that falls back on something else does not wait again. */
    static RuntimeException interrupted() {
        Thread.currentThread().interrupt();
        CallDeadlines.requireNotCancelled();
        return stopping();
    }

    static RuntimeException stopping() {
        return Status.UNAVAILABLE.withDescription("the node stops").asRuntimeException();
    }
}
