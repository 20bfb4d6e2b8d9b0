package io.muster.support;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Runs delayed and periodic tasks on daemon threads. The JDK's scheduler hides what a task throws, and never repeats that task again.
 * This one logs it, and goes on. Once it is shut down, {@link #after} and {@link #every} drop their tasks.
 */
public final class Scheduler extends ScheduledThreadPoolExecutor implements Timers, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);
    private static final long CLOSE_TIMEOUT_SECONDS = 5;

    private final LogThrottle failures = new LogThrottle(10, Duration.ofMinutes(1), System::nanoTime);

    /** With one thread, which starts with the first task. */
    public Scheduler(String name) {
        this(name, 1);
    }

    public Scheduler(String name, int threads) {
        super(threads, DaemonThreads.named(name));
        setRemoveOnCancelPolicy(true);
    }

    @Override
    public void execute(Runnable task) {
        super.execute(logged(task));
    }

    @Override
    public Future<?> after(long delayMillis, Runnable task) {
        return unlessShutDown(() -> schedule(logged(task), delayMillis, TimeUnit.MILLISECONDS));
    }

    @Override
    public Future<?> every(long periodMillis, Runnable task) {
        return every(periodMillis, periodMillis, task);
    }

    @CanIgnoreReturnValue
    public Future<?> every(long firstDelayMillis, long periodMillis, Runnable task) {
        return unlessShutDown(
                () -> scheduleWithFixedDelay(logged(task), firstDelayMillis, periodMillis, TimeUnit.MILLISECONDS));
    }

    private static Future<?> unlessShutDown(Supplier<Future<?>> scheduling) {
        try {
            return scheduling.get();
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private Runnable logged(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                failures.at(LOG, isShutdown() ? Level.DEBUG : Level.WARN)
                        .setCause(e)
                        .log("a scheduled task failed");
            }
        };
    }

    /** Drops the waiting tasks and interrupts the running ones, without waiting for them. {@link #shutdown} does not interrupt. */
    @Override
    public void close() {
        shutdownNow();
    }

    /** As {@link #close}, but waits some seconds for the running tasks. Only if they have ended may what they use be closed. */
    @CanIgnoreReturnValue
    public boolean closeAndWait() {
        close();
        try {
            if (awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                return true;
            }
            LOG.warn("a scheduled task did not stop in time");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
