package io.muster.admin.health;

import java.util.OptionalLong;

/**
 * Tracks a member's backlog in steps that are too large to be random. A step up must last for a whole time window, so a single burst of records counts as only
 * one step. Not thread-safe.
 */
final class LagTrend {
    private static final int MIN_RISES = 2;

    private long windowStartMillis;
    private long lowestInWindow = Long.MAX_VALUE;

    private Level step;
    private Level peak;
    private Level latest;
    private int rises;
    private double risePerMilli;

    /** The level at which the backlog last began to rise. Batches that arrive before the previous one is processed leave ever higher troughs. */
    private Level trough;

    private int higherTroughs;
    private long nextTroughDueMillis;

    private record Level(long backlog, long atMillis) {
        double slopeTo(Level later) {
            return (double) (later.backlog - backlog) / Math.max(1, later.atMillis - atMillis);
        }
    }

    LagTrend(long backlog, long nowMillis) {
        windowStartMillis = nowMillis;
        latest = new Level(backlog, nowMillis);
        step = latest;
        peak = latest;
        trough = latest;
    }

    void onCommit(long backlog, long windowMillis, long nowMillis) {
        latest = new Level(backlog, nowMillis);
        lowestInWindow = Math.min(lowestInWindow, backlog);
        if (backlog < step.backlog - noise()) {
            step = latest;
            rises = 0;
        }
        // The absolute value is used because the clock may have been set back.
        if (Math.abs(nowMillis - windowStartMillis) >= windowMillis) {
            if (lowestInWindow > step.backlog + noise()) {
                if (rises == 0) {
                    onTrough(nowMillis);
                }
                Level next = new Level(lowestInWindow, nowMillis);
                risePerMilli = step.slopeTo(next);
                rises++;
                step = next;
                peak = latest;
            }
            lowestInWindow = Long.MAX_VALUE;
            windowStartMillis = nowMillis;
        }
    }

    private void onTrough(long nowMillis) {
        higherTroughs = step.backlog > trough.backlog + noise() ? higherTroughs + 1 : 0;
        nextTroughDueMillis = nowMillis + step.atMillis - trough.atMillis;
        trough = step;
    }

    /** Whether the backlog has risen repeatedly, either from trough to trough, or steadily and still at half its last rate or more. */
    boolean isRising() {
        if (higherTroughs > MIN_RISES && latest.backlog > trough.backlog && latest.atMillis <= nextTroughDueMillis) {
            return true;
        }
        return rises >= MIN_RISES
                && latest.backlog + noise() >= step.backlog + risePerMilli * (latest.atMillis - step.atMillis) / 2;
    }

    /** Returns the time to drain the backlog at the mean rate since its peak. The result is empty unless the last step was down, and after the given time. */
    OptionalLong millisToDrain(long sinceMillis) {
        double slope = peak.slopeTo(latest);
        return rises == 0 && step.backlog < peak.backlog && step.atMillis > sinceMillis && slope < 0
                ? OptionalLong.of(Math.round((double) latest.backlog / -slope))
                : OptionalLong.empty();
    }

    /** Returns three standard deviations of the backlog, assuming that records arrive at random (a Poisson count). */
    private double noise() {
        return 3 * Math.sqrt((double) step.backlog);
    }
}
