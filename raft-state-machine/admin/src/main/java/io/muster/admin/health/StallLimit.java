package io.muster.admin.health;

/**
 * How long a group's records may wait without a commit.
 *
 * @param nodeMillis the node setting {@code health.stuckAfter}
 * @param groupMillis the group config that overrides it, or 0 if none is set
 */
record StallLimit(long nodeMillis, long groupMillis) {
    /** At the defaults, the extended limit is a minute more than {@code max.poll.interval.ms}, after which a hung member leaves the group. */
    private static final int MAX_EXTENSION = 6;

    private static final int UNKNOWN_DELAY = 10;
    private static final int MEMORY = 60;

    long millis() {
        return groupMillis > 0 ? groupMillis : nodeMillis;
    }

    /** Returns the intended delay that is assumed until commits show the real one: ten minutes at the defaults, or 0 if the group has its own limit. */
    long unknownDelayMillis() {
        return groupMillis > 0 ? 0 : nodeMillis * UNKNOWN_DELAY;
    }

    /** Returns the minimum time for which a group's usual delays are remembered: an hour at the defaults. */
    long memoryMillis() {
        return millis() * MEMORY;
    }

    /** Whether a wait exceeds the usual one by more than the timing of samples and commits, and the interpolation of write times, can explain. */
    boolean exceeds(long waitMillis, long usualMillis) {
        return waitMillis >= usualMillis + usualMillis / 10 + millis() / 2;
    }

    /** Returns the longer limit for a member that may simply commit rarely. A group's own limit is never extended. */
    long extendedMillis() {
        return groupMillis > 0 ? groupMillis : nodeMillis * MAX_EXTENSION;
    }
}
