package io.muster.runtime.timer;

import io.muster.runtime.port.Clock;
import io.muster.runtime.port.TimerService;

/**
 * Detects pauses of the machine or process. Ticks come from a dedicated thread, so a busy shard is not mistaken for a pause.
 * Thread-safe.
 */
final class PauseDetector {
    static final long TICK_MILLIS = 500;
    private static final long MIN_PAUSE_MILLIS = 2_000;

    private final Clock clock;
    private final TimerService service;
    private final Runnable onResume;
    private long lastTickMillis;
    private int pauses;
    private int run;

    /** @param onResume called on the ticking thread once a pause is over */
    PauseDetector(Clock clock, TimerService service, Runnable onResume) {
        this.clock = clock;
        this.service = service;
        this.onResume = onResume;
        this.lastTickMillis = clock.monotonicMillis();
    }

    /** Watches from now on. On the shard's thread, as {@link #stop}. */
    synchronized void start() {
        run++;
        lastTickMillis = clock.monotonicMillis();
        tickLater();
    }

    synchronized void stop() {
        run++;
    }

    /** Whether a tick is so overdue that the machine may have paused. Callers must not act on the clock until the next tick. */
    synchronized boolean isTickOverdue(long nowMillis) {
        return nowMillis - lastTickMillis > TICK_MILLIS + MIN_PAUSE_MILLIS;
    }

    /** The number of pauses so far; valid while {@link #isTickOverdue} is false. */
    synchronized int pauses() {
        return pauses;
    }

    private void tickLater() {
        int ofRun = run;
        service.scheduleOnTicker(
                () -> {
                    if (tick(ofRun)) {
                        onResume.run();
                    }
                },
                TICK_MILLIS);
    }

    /** Returns whether the machine was paused before this tick. */
    private synchronized boolean tick(int ofRun) {
        if (ofRun != run) {
            return false;
        }
        long now = clock.monotonicMillis();
        boolean paused = isTickOverdue(now);
        pauses += paused ? 1 : 0;
        lastTickMillis = now;
        tickLater();
        return paused;
    }
}
