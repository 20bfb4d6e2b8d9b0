package io.muster.gateway.channel;

import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tasks of which an event loop runs one between two polls of its sockets (ADR 30). An idle loop polls at once, so they hardly wait. A busy
 * one keeps its rounds short for everything else. Confined to the loop.
 */
final class YieldingTasks {
    /** A task that has waited this long runs in any case. That is before a commit is refused for the sake of a heartbeat behind it. */
    static final Duration MAX_WAIT = Duration.ofMillis(500);

    private static final ThreadLocal<@Nullable YieldingTasks> OF_LOOP = new ThreadLocal<>();

    private record Waiting(Runnable task, long dueNanos) {}

    private final EventLoop loop;
    private final LongSupplier nanoClock;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private boolean scheduled;

    YieldingTasks(EventLoop loop, LongSupplier nanoClock) {
        this.loop = loop;
        this.nanoClock = nanoClock;
    }

    static YieldingTasks of(EventLoop loop) {
        assert loop.inEventLoop();
        YieldingTasks tasks = OF_LOOP.get();
        if (tasks == null) {
            tasks = new YieldingTasks(loop, System::nanoTime);
            OF_LOOP.set(tasks);
        }
        return tasks;
    }

    void add(Runnable task) {
        waiting.add(new Waiting(task, nanoClock.getAsLong() + MAX_WAIT.toNanos()));
        runAfterPoll();
    }

    /** The loop polls before it runs a newly scheduled task. */
    private void runAfterPoll() {
        if (!scheduled && !waiting.isEmpty()) {
            scheduled = true;
            var unused = loop.schedule(this::runSome, 0, TimeUnit.NANOSECONDS);
        }
    }

    private void runSome() {
        long nowNanos = nanoClock.getAsLong();
        try {
            do {
                waiting.remove().task().run();
            } while (!waiting.isEmpty() && nowNanos - waiting.element().dueNanos() >= 0);
        } finally {
            scheduled = false;
            runAfterPoll();
        }
    }
}
