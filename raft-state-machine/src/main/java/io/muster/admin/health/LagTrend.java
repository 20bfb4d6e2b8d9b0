package io.muster.admin.health;

import java.util.OptionalLong;

/**
 * Follows a member's backlog in steps that chance does not explain. A step up takes a whole window of time, so one burst of records is one
 * step. Not thread-safe.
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

    /** Where the backlog last turned up. Batches that come before the previous one is done leave ever higher troughs. */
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
        // The clock may have been set back.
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

    /** Whether it has risen repeatedly: from batch to batch, or steadily and still at half of its last pace. */
    boolean isRising() {
        if (higherTroughs > MIN_RISES && latest.backlog > trough.backlog && latest.atMillis <= nextTroughDueMillis) {
            return true;
        }
        return rises >= MIN_RISES
                && latest.backlog + noise() >= step.backlog + risePerMilli * (latest.atMillis - step.atMillis) / 2;
    }

    /** At the mean pace since the peak. Empty unless the last step was down, and after the given time. */
    OptionalLong millisToDrain(long sinceMillis) {
        double slope = peak.slopeTo(latest);
        return rises == 0 && step.backlog < peak.backlog && step.atMillis > sinceMillis && slope < 0
                ? OptionalLong.of(Math.round((double) latest.backlog / -slope))
                : OptionalLong.empty();
    }

    /** Three standard deviations of a count of random arrivals. */
    private double noise() {
        return 3 * Math.sqrt((double) step.backlog);
    }
}
