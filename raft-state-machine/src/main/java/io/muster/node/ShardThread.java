package io.muster.node;

import io.muster.raft.apply.FatalHandler;
import io.muster.runtime.port.TimerService;
import io.muster.support.DaemonThreads;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one thread that decides for a shard. The leader handles what a decision throws. Only what it lets through stops the
 * process: an error of the JVM, such as a class that cannot be loaded.
 */
final class ShardThread implements TimerService, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ShardThread.class);

    private final ScheduledThreadPoolExecutor thread;
    private final ExecutorService background;
    private final ScheduledExecutorService ticker;
    private final FatalHandler fatalHandler;

    /**
     * @param background for scans; shared by the shards
     * @param ticker for what is short and must not be late; shared by the shards
     */
    ShardThread(int shard, ExecutorService background, ScheduledExecutorService ticker, FatalHandler fatalHandler) {
        this.thread = new ScheduledThreadPoolExecutor(1, DaemonThreads.named("shard-" + shard));
        this.thread.setRemoveOnCancelPolicy(true);
        this.background = background;
        this.ticker = ticker;
        this.fatalHandler = fatalHandler;
    }

    @Override
    public void execute(Runnable task) {
        unlessStopped(() -> thread.execute(guarded(task)));
    }

    @Override
    public void schedule(Runnable task, long delayMillis) {
        unlessStopped(() -> {
            var unused = thread.schedule(guarded(task), delayMillis, TimeUnit.MILLISECONDS);
        });
    }

    @Override
    public void scheduleOnTicker(Runnable task, long delayMillis) {
        unlessStopped(() -> {
            var unused = ticker.schedule(guarded(task), delayMillis, TimeUnit.MILLISECONDS);
        });
    }

    @Override
    public void executeInBackground(Runnable task) {
        unlessStopped(() -> background.execute(guarded(task)));
    }

    private static void unlessStopped(Runnable handOver) {
        try {
            handOver.run();
        } catch (RejectedExecutionException e) {
            LOG.debug("the node has stopped", e);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    private Runnable guarded(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                fatalHandler.fatal("a shard's thread failed", e);
            }
        };
    }
}
