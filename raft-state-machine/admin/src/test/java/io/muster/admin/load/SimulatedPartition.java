package io.muster.admin.load;

import java.util.Arrays;

/** A log and a group's way through it, a second per step. */
final class SimulatedPartition {
    long end;
    /** How far the owner has fetched, and processed. */
    double fetched;

    double position;
    long committed;
    /** What a sink has written out, and when. */
    long flushed;

    int flushedAt;
    /** Nobody reads it before this second. */
    int readFrom;

    boolean neverCommits;
    private long[] ends = new long[64];
    /** The second in which the next record to be processed was written. */
    private int writtenAt;

    void onSecond(int now) {
        ends = now < ends.length ? ends : Arrays.copyOf(ends, 2 * now);
        ends[now] = end;
    }

    long endAt(int second) {
        return second < 0 ? 0 : ends[second];
    }

    /** The age of the oldest unread record, in seconds. */
    int delay(int now) {
        while (writtenAt < now && ends[writtenAt] < position + 1) {
            writtenAt++;
        }
        return now - writtenAt;
    }

    void commit(double offset) {
        long next = (long) (offset + 1e-6);
        committed = neverCommits || next == 0 ? committed : Math.max(committed, next);
    }
}
