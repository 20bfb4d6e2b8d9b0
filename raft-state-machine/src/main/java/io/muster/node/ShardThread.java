package io.muster.node;

import io.muster.raft.apply.FatalHandler;
import io.muster.runtime.port.TimerService;
import io.muster.support.Scheduler;
import io.muster.support.Timers;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one thread that decides for a shard. The leader handles what a decision throws. Only what it lets through stops the
 * process: an error of the JVM, such as a class that cannot be loaded.
 */
final class ShardThread implements TimerService, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ShardThread.class);

    private final Scheduler thread;
    private final Executor background;
    private final Timers ticker;
    private final FatalHandler fatalHandler;

    /**
     * @param background for scans; shared by the shards
     * @param ticker for what is short and must not be late; shared by the shards
     */
    ShardThread(int shard, Executor background, Timers ticker, FatalHandler fatalHandler) {
        this.thread = new Scheduler("shard-" + shard);
        this.background = background;
        this.ticker = ticker;
        this.fatalHandler = fatalHandler;
    }

    @Override
    public void execute(Runnable task) {
        schedule(task, 0);
    }

    @Override
    public void schedule(Runnable task, long delayMillis) {
        thread.after(delayMillis, guarded(task));
    }

    @Override
    public void scheduleOnTicker(Runnable task, long delayMillis) {
        ticker.after(delayMillis, guarded(task));
    }

    @Override
    public void executeInBackground(Runnable task) {
        try {
            background.execute(guarded(task));
        } catch (RejectedExecutionException e) {
            LOG.debug("the node has stopped", e);
        }
    }

    @Override
    public void close() {
        thread.close();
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
