package io.muster.cluster.simulation.machine;

import io.muster.support.Timers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** The timers of one process. */
public final class VirtualTimers implements Timers {
    private final VirtualTime time;
    private final Executor process;

    /** @param process runs a task that is due, as soon as it can or never */
    public VirtualTimers(VirtualTime time, Executor process) {
        this.time = time;
        this.process = process;
    }

    @Override
    public Future<?> after(long delayMillis, Runnable task) {
        Future<?> handle = new CompletableFuture<>();
        schedule(handle, delayMillis, task);
        return handle;
    }

    @Override
    public Future<?> every(long periodMillis, Runnable task) {
        Future<?> handle = new CompletableFuture<>();
        repeat(handle, periodMillis, task);
        return handle;
    }

    private void repeat(Future<?> handle, long periodMillis, Runnable task) {
        schedule(handle, periodMillis, () -> {
            task.run();
            repeat(handle, periodMillis, task);
        });
    }

    private void schedule(Future<?> handle, long delayMillis, Runnable task) {
        time.after(
                delayMillis,
                () -> process.execute(() -> {
                    if (!handle.isCancelled()) {
                        task.run();
                    }
                }));
    }

    @Override
    public long nanoTime() {
        return TimeUnit.MILLISECONDS.toNanos(time.now());
    }
}
