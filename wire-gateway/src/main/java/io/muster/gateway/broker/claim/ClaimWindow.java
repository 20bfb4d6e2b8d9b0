package io.muster.gateway.broker.claim;

import java.util.function.Function;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.concurrent.CompletableFuture;
import io.muster.runtime.port.Requester;
import io.muster.support.Priority;
import org.jspecify.annotations.Nullable;
import io.muster.support.FairQueue;
/**
 * Bounds the fences and first joins that a gateway has under way at one broker (ADR 30). Only that broker's answers free a place, so a
 * hung one holds up no other. Fences may fill the window, joins that a commit waits for half of it, and other joins a quarter. Confined to
 * the network's thread.
 */
final class ClaimWindow {
    static final int SIZE = 16;

    private final Executor thread;
    private final int joinConnections;
    private final FairQueue<Runnable> fences = new FairQueue<>();
    private final FairQueue<Runnable> awaitedJoins = new FairQueue<>();
    private final FairQueue<Runnable> otherJoins = new FairQueue<>();
    private int taken;

    /** A join blocks its connection for the broker's initial delay. Half of the connections are kept for the awaited joins. */
    private int joining;

    ClaimWindow(Executor thread, int joinConnections) {
        this.thread = thread;
        this.joinConnections = joinConnections;
    }

    <T> CompletableFuture<T> fence(Requester requester, Supplier<CompletableFuture<T>> work) {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        CompletableFuture<T> result = turn.thenCompose(now -> work.get());
        after(result, () -> taken--);
        add(fences, () -> turn.complete(null), requester);
        return result;
    }

    /**
     * @param awaited completes when somebody begins to wait for the join
     * @param work is given what frees its place early, once it only waits for the end of the broker's delay
     */
    <T> CompletableFuture<T> join(CompletableFuture<Requester> awaited, Function<Runnable, CompletableFuture<T>> work) {
        CompletableFuture<Runnable> turn = new CompletableFuture<>();
        CompletableFuture<Void> idle = new CompletableFuture<>();
        CompletableFuture<T> result = turn.thenCompose(work);
        after(CompletableFuture.anyOf(idle, result), () -> taken--);
        after(result, () -> joining--);
        Runnable begin = () -> {
            joining++;
            turn.complete(() -> idle.complete(null));
        };
        add(otherJoins, begin, Requester.UNKNOWN);
        var unused = awaited.thenAccept(requester -> {
            if (otherJoins.remove(begin)) {
                add(awaitedJoins, begin, requester);
            }
        });
        return result;
    }

    private void add(FairQueue<Runnable> queue, Runnable begin, Requester requester) {
        queue.add(begin, requester.running() ? Priority.RUNNING : Priority.BEGUN, requester.tenant(), 0);
        advance();
    }

    /** A task of its own, or thousands of operations that fail at once would overflow the stack. */
    private void after(CompletableFuture<?> end, Runnable free) {
        var unused = end.whenCompleteAsync((value, failure) -> {
            free.run();
            advance();
        }, thread);
    }

    private void advance() {
        for (Runnable begin = poll(); begin != null; begin = poll()) {
            taken++;
            begin.run();
        }
    }

    private @Nullable Runnable poll() {
        if (!fences.isEmpty()) {
            return taken < SIZE ? fences.poll() : null;
        }
        if (!awaitedJoins.isEmpty()) {
            return taken < SIZE / 2 ? awaitedJoins.poll() : null;
        }
        return taken < SIZE / 4 && 2 * joining < joinConnections ? otherJoins.poll() : null;
    }
}
