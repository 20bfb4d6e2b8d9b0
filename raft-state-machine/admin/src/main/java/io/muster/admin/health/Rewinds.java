package io.muster.admin.health;

/**
 * Counts how often a partition's committed offset has gone back over the same records. One or two rewinds are a replay, and more are a loop.
 *
 * @param from the committed offset just before the last rewind
 * @param peak the highest offset from which the group has rewound
 * @param isCapped whether the last rewind came before the group had passed the earlier peak
 */
record Rewinds(int count, long from, long peak, boolean isCapped, long atMillis, long gapMillis) {
    static final Rewinds NONE = new Rewinds(0, 0, 0, false, 0, 0);

    private static final int OFTEN = 3;

    Rewinds plus(long before, long after, GroupSample sample) {
        long gap = sample.nowMillis() - atMillis;
        return after < from && gap < sample.limit().memoryMillis() / 2
                ? new Rewinds(
                        count + 1,
                        before,
                        Math.max(peak, before),
                        before <= peak,
                        sample.nowMillis(),
                        Math.max(gap, gapMillis / 2))
                : new Rewinds(1, before, before, false, sample.nowMillis(), 0);
    }

    boolean goOn(GroupSample sample) {
        return count >= OFTEN
                && sample.nowMillis() - atMillis <= Math.max(sample.limit().millis(), 2 * gapMillis);
    }

    /** Whether the rewinds keep the group from reaching newer records that are waiting. */
    boolean block(long committed, long end) {
        return isCapped && committed <= peak && end > peak + 1;
    }
}
