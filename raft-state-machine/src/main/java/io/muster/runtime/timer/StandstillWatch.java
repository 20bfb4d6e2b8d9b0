package io.muster.runtime.timer;

import io.muster.runtime.port.Clock;
import io.muster.runtime.port.TimerService;

/**
 * Detects pauses of the machine or process. Ticks come from a dedicated thread, so a busy shard is not mistaken for a pause.
 * Thread-safe.
 */
final class StandstillWatch {
    static final long TICK_MILLIS = 500;
    private static final long STANDSTILL_MILLIS = 2_000;

    private final Clock clock;
    private final TimerService service;
    private final Runnable wokeUp;
    private long lastTickMillis;
    private int standstills;
    private int run;

    /** @param wokeUp called on the ticking thread once a standstill is over */
    StandstillWatch(Clock clock, TimerService service, Runnable wokeUp) {
        this.clock = clock;
        this.service = service;
        this.wokeUp = wokeUp;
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
    synchronized boolean isDoubtful(long nowMillis) {
        return nowMillis - lastTickMillis > TICK_MILLIS + STANDSTILL_MILLIS;
    }

    /** The number of pauses so far; valid while {@link #isDoubtful} is false. */
    synchronized int standstills() {
        return standstills;
    }

    private void tickLater() {
        int ofRun = run;
        service.scheduleAside(
                () -> {
                    if (tick(ofRun)) {
                        wokeUp.run();
                    }
                },
                TICK_MILLIS);
    }

    /** Returns whether the machine stood still before this tick. */
    private synchronized boolean tick(int ofRun) {
        if (ofRun != run) {
            return false;
        }
        long now = clock.monotonicMillis();
        boolean stoodStill = isDoubtful(now);
        standstills += stoodStill ? 1 : 0;
        lastTickMillis = now;
        tickLater();
        return stoodStill;
    }
}
