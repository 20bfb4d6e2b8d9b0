package io.muster.gateway.kafka.offsets;

import io.muster.gateway.kafka.order.ConnectionThread;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

/**
 * Lets the commits of a connection that does not pause wait for the other work of its thread, once commits have become slow (ADR 30).
 * Used on the connection's thread only.
 */
final class CommitPace {
    /** While commits are quicker than this, there is no queue worth passing. */
    static final Duration SLOW = Duration.ofMillis(10);

    /** So many commits in a row are no loop. An automatic commit often comes just before the application's own. */
    static final int FREE_IN_A_ROW = 2;

    private final ConnectionThread thread;

    /** After a slow commit, the client is expected to pause for as long as that took. */
    private long pauseEndsNanos;

    /** The commits that may still begin at once before the client pauses. */
    private int free;

    /** They share one turn, so that a client that does not wait for its responses keeps its rate. */
    private final Deque<CompletableFuture<Long>> waiting = new ArrayDeque<>(1);

    CommitPace(ConnectionThread thread) {
        this.thread = thread;
        this.pauseEndsNanos = thread.nanoTime();
    }

    /** Completes with the time at which a commit that arrives now may begin. Turns come in the order of arrival. */
    CompletableFuture<Long> awaitTurn() {
        long nowNanos = thread.nanoTime();
        if (nowNanos - pauseEndsNanos >= 0) {
            free = FREE_IN_A_ROW;
        }
        if (waiting.isEmpty() && free > 0) {
            free--;
            return CompletableFuture.completedFuture(nowNanos);
        }
        if (waiting.isEmpty()) {
            thread.executeAfterOthers(this::beginWaiting);
        }
        CompletableFuture<Long> turn = new CompletableFuture<>();
        waiting.add(turn);
        return turn;
    }

    private void beginWaiting() {
        long nowNanos = thread.nanoTime();
        for (CompletableFuture<Long> turn = waiting.poll(); turn != null; turn = waiting.poll()) {
            turn.complete(nowNanos);
        }
    }

    /** The wait for the turn does not count, or a client that pauses could be kept among those that do not. */
    void onAnswered(long begunNanos) {
        long nowNanos = thread.nanoTime();
        long tookNanos = nowNanos - begunNanos;
        pauseEndsNanos = tookNanos < SLOW.toNanos() ? nowNanos : nowNanos + tookNanos;
    }
}
