package io.muster.runtime.timer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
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

    @GuardedBy("this")
    private long lastTickMillis;

    @GuardedBy("this")
    private boolean paused;

    @GuardedBy("this")
    private boolean stopped;

    /** @param onResume called on the ticking thread once a pause is over; must not block */
    PauseDetector(Clock clock, TimerService service, Runnable onResume) {
        this.clock = clock;
        this.service = service;
        this.onResume = onResume;
        this.lastTickMillis = clock.monotonicMillis();
        service.scheduleOnTicker(this::tick, TICK_MILLIS);
    }

    synchronized void stop() {
        stopped = true;
    }

    /** Whether a tick is so overdue that the machine may have paused. Callers must not act on the clock until the next tick. */
    synchronized boolean isTickOverdue(long nowMillis) {
        return nowMillis - lastTickMillis > TICK_MILLIS + MIN_PAUSE_MILLIS;
    }

    /** Whether there was a pause since the last call; valid while {@link #isTickOverdue} is false. */
    synchronized boolean takePause() {
        boolean before = paused;
        paused = false;
        return before;
    }

    private synchronized void tick() {
        if (stopped) {
            return;
        }
        long now = clock.monotonicMillis();
        boolean late = isTickOverdue(now);
        lastTickMillis = now;
        service.scheduleOnTicker(this::tick, TICK_MILLIS);
        if (late) {
            paused = true;
            onResume.run();
        }
    }
}
