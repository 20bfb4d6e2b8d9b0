package io.muster.gateway.kafka.api.heartbeat;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.gateway.kafka.order.ConnectionThread;
import io.muster.support.FairQueue;
import io.muster.support.Priority;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the joins of new groups that a gateway has in progress for one broker (ADR 30). The others wait here, before the broker or the
 * leader has done anything for them, and their tenants take turns. Thread-safe.
 */
final class FoundingJoins {
    /** Enough for about a thousand groups a second. More would only lengthen the queues that running groups share with them. */
    static final int MAX_IN_PROGRESS = 32;

    @GuardedBy("this")
    private final FairQueue<CompletableFuture<Boolean>> waiting = new FairQueue<>();

    @GuardedBy("this")
    private int inProgress;

    /** Completes on the connection's thread: with true when it is the join's turn, which must then {@link #end}, or with false after the timeout. */
    CompletableFuture<Boolean> awaitTurn(String tenant, ConnectionThread thread, Duration timeout) {
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        synchronized (this) {
            if (inProgress < MAX_IN_PROGRESS) {
                inProgress++;
                return CompletableFuture.completedFuture(true);
            }
            waiting.add(turn, Priority.NEW, tenant, millis(thread));
        }
        Runnable cancel = thread.schedule(timeout, () -> giveUp(turn));
        // A task of its own, or joins that end at once would pass the turn on until the stack overflows.
        return turn.whenCompleteAsync((begins, failure) -> cancel.run(), task -> {
            var unused = thread.schedule(Duration.ZERO, task);
        });
    }

    /** How long the oldest join has waited. */
    synchronized int backlogMillis(ConnectionThread thread) {
        return waiting.isEmpty() ? 0 : (int) (millis(thread) - waiting.oldestMillis());
    }

    private static long millis(ConnectionThread thread) {
        return TimeUnit.NANOSECONDS.toMillis(thread.nanoTime());
    }

    private void giveUp(CompletableFuture<Boolean> turn) {
        boolean waited;
        synchronized (this) {
            waited = waiting.remove(turn);
        }
        if (waited) {
            turn.complete(false);
        }
    }

    /** Passes a join's turn on. */
    void end() {
        CompletableFuture<Boolean> next = next();
        if (next != null) {
            next.complete(true);
        }
    }

    private synchronized @Nullable CompletableFuture<Boolean> next() {
        CompletableFuture<Boolean> next = waiting.poll();
        inProgress -= next == null ? 1 : 0;
        return next;
    }
}
