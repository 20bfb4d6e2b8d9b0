package io.muster.core.state;

/**
 * The time, as one decision sees it. The clock notes how long its answers stay true, and so how long the same decision would come out
 * the same. All times are in milliseconds, by the leader's monotonic clock unless they are called wall time.
 */
public final class DecisionClock {
    private final DecisionContext context;
    private long sameUntilMillis = Long.MAX_VALUE;

    DecisionClock(DecisionContext context) {
        this.context = context;
    }

    /** The current time, to store or compute with. A decision that reads it is never reused, so compare with {@link #isBefore}. */
    public long nowMillis() {
        changesAt(context.nowMillis());
        return context.nowMillis();
    }

    /** The current wall time, since 1970. A decision that reads it is never reused. */
    public long wallMillis() {
        changesAt(context.nowMillis());
        return context.wallMillis();
    }

    /** Whether this time is still in the future. */
    public boolean isBefore(long millis) {
        boolean before = context.nowMillis() < millis;
        if (before) {
            changesAt(millis);
        }
        return before;
    }

    /** Whether this wall time, since 1970, is still in the future. */
    public boolean isBeforeWall(long wallMillis) {
        return isBefore(context.nowMillis() + (wallMillis - context.wallMillis()));
    }

    /**
     * Whether so much time has passed since a wall time that some leader stored. A time ahead of this leader's clock counts as
     * long past, so that no clock delays anything by more than {@code delayMillis}.
     */
    public boolean hasPassedSince(long storedWallMillis, long delayMillis) {
        long storedMillis = context.nowMillis() + (storedWallMillis - context.wallMillis());
        return isBefore(storedMillis) || !isBefore(storedMillis + delayMillis);
    }

    /** The first time at which one of the answers so far would differ. */
    long sameUntilMillis() {
        return sameUntilMillis;
    }

    private void changesAt(long millis) {
        sameUntilMillis = Math.min(sameUntilMillis, millis);
    }
}
