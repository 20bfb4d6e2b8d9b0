package io.muster.core.load;

import io.muster.core.load.LoadAdvice.State;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * What the samples show of one member since its assignment last changed, and of its capacity since it joined. Times are in sample
 * intervals, and rates in offsets per interval. Not thread-safe.
 */
final class MemberPace {
    /** How long a measured capacity is trusted. */
    static final double CAPACITY_LIFE = 360;

    /** A member that gets this share of its capacity works a backlog off too slowly. */
    static final double FULL = 0.9;

    /** Samples are not exactly one interval apart. */
    private static final double SLACK = 0.25;

    private static final int MIN_COMMITS = 3;
    private static final double MIN_WINDOW = 3;
    private static final double WINDOW = 12;

    /** A member that has become this much faster is measured by its last commits alone. */
    private static final double SPEED_UP = 1.25;

    private static final int KEPT_AT_REST = 7;
    private static final int KEPT_BEHIND = 34;

    /** The sums at each sample that showed a commit, oldest first. */
    private final List<Commit> commits = new ArrayList<>(0);

    /** How many of the last commits left a backlog. */
    private int behind;

    private long processed;
    private long arrived;
    private long backlog;
    private double handled;
    private double timingError;
    private double peak;
    private double capacity;
    private double measuredAt;
    private boolean isMeasuredNow;

    private record Commit(double at, long processed, long arrived) {}

    /** Signs of overload. Each must hold in two spans in a row, so that one burst is none. */
    enum Overload {
        /** The backlog grows quickly. */
        SHARP(2, 1.1),
        /** The backlog grows, or shrinks too slowly. */
        LASTING(4, FULL),
        /** The backlog has grown for minutes, however slowly. */
        GROWING(9, 1),
        /** As {@link #LASTING}, with producers that write in batches, which leave short spans empty. */
        ON_AVERAGE(15, FULL);

        private final double span;
        private final double minBusy;

        Overload(double span, double minBusy) {
            this.span = span;
            this.minBusy = minBusy;
        }
    }

    /** Forgets the commits, because they were for other partitions or cannot be compared with the next. */
    void restart() {
        commits.clear();
        behind = 0;
        backlog = 0;
        isMeasuredNow = false;
    }

    void add(UnitRate.Step step) {
        processed += step.processed();
        arrived += step.arrived();
    }

    /**
     * The member has committed since the last sample, or has nothing to commit.
     *
     * @param waiting its backlog; 0 if it keeps up
     */
    void onCommit(double now, long waiting) {
        commits.add(new Commit(now, processed, arrived));
        backlog = waiting;
        behind = waiting > 0 ? behind + 1 : 0;
        commits.subList(0, Math.max(0, commits.size() - (behind > 0 ? KEPT_BEHIND : KEPT_AT_REST)))
                .clear();
        behind = Math.min(behind, commits.size());
        Commit first = startOfWindow(behind, WINDOW);
        isMeasuredNow = behind >= MIN_COMMITS && now - first.at() >= MIN_WINDOW - SLACK;
        if (isMeasuredNow) {
            Commit recent = startOfWindow(behind, MIN_WINDOW);
            measureSince(paceSince(recent) > SPEED_UP * paceSince(first) ? recent : first, Long.MAX_VALUE);
            capacity = handled;
            measuredAt = now;
            return;
        }
        first = startOfWindow(commits.size(), WINDOW);
        if (now - first.at() >= MIN_WINDOW - SLACK) {
            // A consumer that skips ahead has handled no more than has arrived.
            measureSince(first, arrived - first.arrived());
            capacity = capacity == 0 ? 0 : Math.max(capacity, handled);
        }
    }

    private double paceSince(Commit first) {
        return (double) (processed - first.processed()) / (latest().at() - first.at());
    }

    private void measureSince(Commit first, long maxProcessed) {
        double elapsed = latest().at() - first.at();
        handled = (double) Math.min(processed - first.processed(), maxProcessed) / elapsed;
        timingError = 1 / elapsed;
        peak = Math.max(peak, handled);
    }

    /** The oldest of the last commits that is within the window, or that is needed to have enough. */
    private Commit startOfWindow(int last, double window) {
        int first = commits.size() - Math.max(1, last);
        while (commits.size() - first > MIN_COMMITS
                && latest().at() - commits.get(first + 1).at() >= window) {
            first++;
        }
        return commits.get(first);
    }

    private Commit latest() {
        return commits.get(commits.size() - 1);
    }

    /** @param rate what arrives for it now, which may have fallen since its last commit */
    State state(double now, double rate) {
        if (commits.size() < 2
                || now - latest().at()
                        > 2 * (latest().at() - commits.get(commits.size() - 2).at()) + 1 + SLACK) {
            return State.UNKNOWN;
        }
        if (behind == 0) {
            return State.KEEPS_UP;
        }
        return isMeasuredNow
                        && rate >= FULL * capacity
                        && Arrays.stream(Overload.values()).anyMatch(this::shows)
                ? State.OVERLOADED
                : State.BEHIND;
    }

    boolean shows(Overload sign) {
        if (!isMeasuredNow) {
            return false;
        }
        // A sharp overload shows before the backlog is certain.
        int oldest = sign == Overload.SHARP ? 0 : commits.size() - behind;
        int spans = 0;
        Commit to = latest();
        for (int index = commits.size() - 2; index >= oldest && spans < 2; index--) {
            Commit from = commits.get(index);
            double elapsed = to.at() - from.at();
            if (elapsed >= sign.span - SLACK) {
                // A member that has just become faster is judged by its new pace.
                double couldHandle = Math.max(capacity * elapsed, (double) (to.processed() - from.processed()));
                if ((double) (to.arrived() - from.arrived()) < sign.minBusy * couldHandle) {
                    return false;
                }
                spans++;
                to = from;
            }
        }
        return spans == 2;
    }

    /** Whether its capacity is being measured by the backlog that it has now. */
    boolean isMeasuredNow() {
        return isMeasuredNow;
    }

    /** A slow machine may have recovered, and would never show it. */
    void forgetOldCapacity(double now) {
        capacity = now - measuredAt > CAPACITY_LIFE ? 0 : capacity;
    }

    /** 0 unless it was measured. */
    double capacity() {
        return capacity;
    }

    double handled() {
        return handled;
    }

    /** By what share {@link #handled} may be off, because a commit is seen up to one interval late. */
    double timingError() {
        return timingError;
    }

    /** The most that it has ever handled. */
    double peak() {
        return peak;
    }

    long backlog() {
        return backlog;
    }
}
