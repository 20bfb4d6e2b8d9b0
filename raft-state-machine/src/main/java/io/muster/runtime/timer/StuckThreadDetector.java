package io.muster.runtime.timer;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices when a shard's thread stays in one step: one task, or one group's decision (ADR 14). It counts the ticks of another thread and
 * reads no clock, so a pause of the whole process is one tick. A thread that works through a backlog is not stuck.
 */
public final class StuckThreadDetector {
    /** The pause between two ticks. */
    public static final long TICK_MILLIS = 500;

    public static final int TICKS_UNTIL_STUCK = 20;
    public static final int TICKS_UNTIL_TRUSTED = 120;

    private static final Logger LOG = LoggerFactory.getLogger(StuckThreadDetector.class);

    private final int shard;
    private final Runnable probe;

    // Written by the shard's thread.
    private volatile long steps;
    private volatile String groupId = "";
    private volatile @Nullable Thread thread;

    // Written by the ticking thread.
    private long stepsSeen = -1;
    private volatile int ticksInStep;
    private volatile int ticksSinceStuck = TICKS_UNTIL_TRUSTED;

    /** @param probe queues a step, so that an idle thread makes progress too */
    public StuckThreadDetector(int shard, Runnable probe) {
        this.shard = shard;
        this.probe = probe;
    }

    /**
     * The shard's thread begins a step.
     *
     * @param ofGroupId empty unless the step is a decision
     */
    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread writes
    public void beginStep(String ofGroupId) {
        thread = Thread.currentThread();
        groupId = ofGroupId;
        steps++;
    }

    /** Call it from one thread, with a fixed delay: ticks at a fixed rate would catch up after a pause. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread writes
    public void tick() {
        long stepsNow = steps;
        if (stepsNow != stepsSeen) {
            if (isStuck()) {
                LOG.atInfo().addKeyValue("shard", shard).log("the shard's thread is running again");
            }
            stepsSeen = stepsNow;
            ticksInStep = 0;
            probe.run();
        } else if (!isStuck() && ++ticksInStep == TICKS_UNTIL_STUCK) {
            logStack();
        }
        ticksSinceStuck = isStuck() ? 0 : Math.min(TICKS_UNTIL_TRUSTED, ticksSinceStuck + 1);
    }

    /** Any thread, as the other queries. */
    public boolean isStuck() {
        return ticksInStep == TICKS_UNTIL_STUCK;
    }

    /** Whether the thread is stuck, or was in the last minute. What held it up may come again. */
    public boolean wasStuckLately() {
        return ticksSinceStuck < TICKS_UNTIL_TRUSTED;
    }

    /** Present while the thread is stuck: the group that it is deciding on, or an empty id if it is in other work. */
    public Optional<String> stuckGroupId() {
        return isStuck() ? Optional.of(groupId) : Optional.empty();
    }

    private void logStack() {
        Thread stuck = thread;
        Exception stack = new Exception("the stack of the shard's thread");
        stack.setStackTrace(stuck == null ? new StackTraceElement[0] : stuck.getStackTrace());
        LOG.atError()
                .addKeyValue("shard", shard)
                .addKeyValue("groupId", groupId)
                .setCause(stack)
                .log("the shard's thread is stuck");
    }
}
