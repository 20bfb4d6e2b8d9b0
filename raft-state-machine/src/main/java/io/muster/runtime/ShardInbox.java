package io.muster.runtime;

import io.muster.runtime.port.TimerService;
import io.muster.runtime.query.ShardCounters;
import io.muster.runtime.query.ShardCounters.Count;
import io.muster.runtime.timer.StuckThreadDetector;
import io.muster.support.ThreadOwner;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes tasks from any thread to the shard's thread, which runs them in batches. */
final class ShardInbox {
    private static final Logger LOG = LoggerFactory.getLogger(ShardInbox.class);

    private final int shard;
    private final TimerService service;
    private final ShardCounters counters;
    private final Runnable afterTasks;
    private final StuckThreadDetector stuckDetector;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final ThreadOwner owner = new ThreadOwner();
    private long wakeUpMillis = Long.MAX_VALUE;

    /** @param afterTasks runs after each batch of tasks */
    ShardInbox(int shard, TimerService service, ShardCounters counters, Runnable afterTasks) {
        this.shard = shard;
        this.service = service;
        this.counters = counters;
        this.afterTasks = afterTasks;
        this.stuckDetector = new StuckThreadDetector(shard, this::wakeUp);
    }

    void put(Runnable task) {
        tasks.add(task);
        if (scheduled.compareAndSet(false, true)) {
            service.execute(this::drain);
        }
    }

    int shard() {
        return shard;
    }

    StuckThreadDetector stuckDetector() {
        return stuckDetector;
    }

    /** Triggers the after-tasks step even if no task is queued. */
    void wakeUp() {
        put(() -> {});
    }

    /** Schedules a {@link #wakeUp}, unless an earlier one is to come. Times are monotonic; {@link Long#MAX_VALUE} is never. */
    void wakeUpAt(long atMillis, long nowMillis) {
        if (atMillis != Long.MAX_VALUE && (wakeUpMillis <= nowMillis || atMillis < wakeUpMillis)) {
            wakeUpMillis = atMillis;
            service.schedule(() -> onWakeUp(atMillis), atMillis - nowMillis);
        }
    }

    private void onWakeUp(long atMillis) {
        wakeUpMillis = wakeUpMillis == atMillis ? Long.MAX_VALUE : wakeUpMillis;
        wakeUp();
    }

    /** For assertions. */
    boolean isShardThread() {
        return owner.isCurrent();
    }

    private void drain() {
        assert isShardThread();
        scheduled.set(false);
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            stuckDetector.beginStep("");
            runSafely(task);
        }
        runSafely(afterTasks);
    }

    /** Keeps a failing task from affecting later ones. */
    void runSafely(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | StackOverflowError e) {
            counters.add(Count.FAILURES, 1);
            LOG.atError().addKeyValue("shard", shard).setCause(e).log("a task of the shard's leader failed");
        }
    }
}
