package io.muster.server.assignor;

import io.muster.core.value.Durations;
import io.muster.core.value.assignment.AssignorException;
import io.muster.core.value.assignment.AssignorFailure.Reason;
import io.muster.support.DaemonThreads;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Runs the work of one custom assignor. Each run gets a thread of its own, which another waits for. Java cannot stop a thread: one that
 * ignores the interrupt at the time limit is left behind, and its group gets no other until it ends. Thread-safe.
 */
final class AssignorThreads {
    /** Each may keep a processor busy. */
    static final int MAX_LEFT_BEHIND = 8;

    private static final int CONCURRENT_RUNS = 2;

    /** No group has this id. */
    private static final String NO_GROUP = "";

    private final Duration timeout;
    private final ThreadFactory runs;
    private final Executor usualQueue = queue(CONCURRENT_RUNS);
    private final Executor slowQueue = queue(1);
    private final Map<Thread, String> groupsLeftBehind = new ConcurrentHashMap<>();

    AssignorThreads(String name, Duration timeout) {
        this.timeout = timeout;
        this.runs = DaemonThreads.named("assignor-" + name);
    }

    /** It has no thread while it is idle, so it needs no closing. A leader queues one run per group at most. */
    private static Executor queue(int threads) {
        ThreadPoolExecutor queue = new ThreadPoolExecutor(
                threads,
                threads,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                DaemonThreads.named("assignor-watch"));
        queue.allowCoreThreadTimeOut(true);
        return queue;
    }

    /** See {@link io.muster.runtime.port.CustomAssignor#start}. */
    <T> CompletableFuture<T> start(String groupId, boolean timedOutBefore, Supplier<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        (timedOutBefore ? slowQueue : usualQueue).execute(() -> {
            try {
                result.complete(await(groupId, work));
            } catch (RuntimeException | Error e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    /** Runs work that is for no group, and blocks for the time limit at most. */
    <T> T await(Supplier<T> work) {
        return await(NO_GROUP, work);
    }

    private <T> T await(String groupId, Supplier<T> work) {
        requireRoom(groupId);
        FutureTask<T> task = new FutureTask<>(work::get);
        Thread thread = runs.newThread(task);
        thread.start();
        try {
            return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e.getCause());
        } catch (TimeoutException e) {
            e.setStackTrace(thread.getStackTrace());
            leaveBehind(thread, groupId);
            throw new AssignorException(
                    Reason.TIMEOUT, "did not return within " + Durations.text(timeout.toMillis()), e);
        } catch (InterruptedException e) {
            leaveBehind(thread, groupId);
            Thread.currentThread().interrupt();
            throw new AssignorException(Reason.TIMEOUT, "was interrupted", e);
        }
    }

    private void leaveBehind(Thread thread, String groupId) {
        groupsLeftBehind.put(thread, groupId);
        thread.interrupt();
    }

    private void requireRoom(String groupId) {
        groupsLeftBehind.keySet().removeIf(thread -> !thread.isAlive());
        if (groupsLeftBehind.containsValue(groupId)) {
            throw new AssignorException(
                    Reason.TIMEOUT, "has still not returned from a run that exceeded its time limit");
        }
        if (groupsLeftBehind.size() >= MAX_LEFT_BEHIND) {
            throw new AssignorException(
                    Reason.TIMEOUT,
                    "hangs for " + MAX_LEFT_BEHIND
                            + " other groups, and is not run until one returns or the node restarts");
        }
    }
}
