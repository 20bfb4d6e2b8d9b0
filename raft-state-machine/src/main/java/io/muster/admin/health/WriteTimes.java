package io.muster.admin.health;

import java.util.Arrays;

/**
 * Tells when an offset was written, from a few earlier end offsets of its partition. When it is full, it drops the point that
 * interpolation replaces best, and so keeps those at which the traffic changed. Not thread-safe.
 */
final class WriteTimes {
    private static final int MAX_POINTS = 12;

    // The columns of a point. ERROR bounds, in milliseconds, what thinning has cost between the point before and this
    // one. Without it a
    // slow ramp would be lost in many small steps.
    private static final int TIME = 0;
    private static final int END = 1;
    private static final int ERROR = 2;
    private static final int WIDTH = 3;

    private long[] points = {};

    void add(long nowMillis, long end) {
        // The clock may have been set back. The end of a topic that was created anew, or of a late reading, is lower.
        while (size() > 0 && (get(size() - 1, TIME) >= nowMillis || get(size() - 1, END) > end)) {
            remove(size() - 1);
        }
        points = Arrays.copyOf(points, points.length + WIDTH);
        set(size() - 1, TIME, nowMillis);
        set(size() - 1, END, end);
    }

    /** Call after each {@link #add}. Forgets what only earlier offsets need. */
    void retainFrom(long offset) {
        while (size() > 1 && get(1, END) <= offset) {
            remove(0);
        }
        if (size() > MAX_POINTS) {
            thin();
        }
    }

    /** Whether the offset was written before the first point. */
    boolean beginAfter(long offset) {
        return get(0, END) > offset;
    }

    /** Assumes that records came evenly between two points. An offset outside of them gets the time of the nearest. */
    long writtenAtMillis(long offset) {
        int index = indexAfter(offset);
        return index == 0 || get(index, END) <= offset ? get(index, TIME) : interpolate(index - 1, index, offset + 1);
    }

    /** The most that thinning has shifted {@link #writtenAtMillis}. It matters where records are sparse. */
    long errorMillis(long offset) {
        return beginAfter(offset) ? 0 : get(indexAfter(offset), ERROR);
    }

    private int indexAfter(long offset) {
        int index = 0;
        while (index < size() - 1 && get(index, END) <= offset) {
            index++;
        }
        return index;
    }

    private void thin() {
        int least = 1;
        for (int index = 2; index < size() - 1; index++) {
            if (errorWithout(index) < errorWithout(least)) {
                least = index;
            }
        }
        set(least + 1, ERROR, errorWithout(least));
        remove(least);
    }

    private long errorWithout(int index) {
        if (get(index - 1, END) == get(index + 1, END)) {
            return 0;
        }
        return Math.abs(get(index, TIME) - interpolate(index - 1, index + 1, get(index, END)))
                + Math.max(get(index, ERROR), get(index + 1, ERROR));
    }

    private long interpolate(int from, int to, long end) {
        double share = (double) (end - get(from, END)) / (get(to, END) - get(from, END));
        return get(from, TIME) + Math.round(share * (double) (get(to, TIME) - get(from, TIME)));
    }

    private int size() {
        return points.length / WIDTH;
    }

    private long get(int index, int column) {
        return points[index * WIDTH + column];
    }

    private void set(int index, int column, long value) {
        points[index * WIDTH + column] = value;
    }

    private void remove(int index) {
        long[] rest = Arrays.copyOf(points, points.length - WIDTH);
        System.arraycopy(points, (index + 1) * WIDTH, rest, index * WIDTH, rest.length - index * WIDTH);
        points = rest;
    }
}
