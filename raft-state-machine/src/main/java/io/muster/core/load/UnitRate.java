package io.muster.core.load;

import java.util.List;

/** What the samples show of one unit. Offsets are summed over its partitions, and times are in sample intervals. Not thread-safe. */
final class UnitRate {
    /** Follows a step within a minute at the default interval. */
    private static final double RECENT = 2.5;

    /** Evens out producers that write in batches. */
    static final double STEADY = 18;

    /** The member that read it at the last sample; empty if none did. */
    String reader = "";

    /** Whether it stood still while its owner kept up with the rest. A member that is behind may just not have come to it. */
    boolean isStuck;

    private double firstAt = Double.NaN;
    private double lastAt;
    private double recent;
    private double steady;
    private int partitions;
    private int uncommitted;
    private long committed;
    private long end;
    private long endOfCommitted;

    /**
     * What changed between two samples.
     *
     * @param waiting what had arrived by the earlier sample and is not committed yet. After a commit, that is a backlog however rare
     *     commits are
     */
    record Step(long processed, long arrived, long waiting) {
        /** For offsets that cannot be compared, as after a seek or a first commit. */
        static final Step BREAK = new Step(-1, 0, 0);

        boolean isBreak() {
            return processed < 0;
        }
    }

    Step onSample(double now, List<OffsetSample> samples) {
        int nextUncommitted = 0;
        long nextCommitted = 0;
        long nextEnd = 0;
        long nextEndOfCommitted = 0;
        for (OffsetSample sample : samples) {
            nextEnd += sample.end();
            if (sample.committed() == OffsetSample.NONE) {
                nextUncommitted++;
            } else {
                nextCommitted += sample.committed();
                nextEndOfCommitted += sample.end();
            }
        }
        Step step = Step.BREAK;
        if (Double.isNaN(firstAt)) {
            firstAt = now;
        } else if (samples.size() == partitions && nextEnd >= end && now > lastAt) {
            recent = smooth(recent, nextEnd - end, now, RECENT);
            steady = smooth(steady, nextEnd - end, now, STEADY);
            if (nextUncommitted == uncommitted) {
                // The last offset of each partition may be a transaction marker, which need never be committed.
                long waiting = Math.max(0, endOfCommitted - nextCommitted - partitions);
                long neverCommitted = (nextEnd - nextEndOfCommitted) - (end - endOfCommitted);
                step = new Step(nextCommitted - committed, nextEnd - end, waiting + Math.max(0, neverCommitted));
            }
        }
        isStuck &= step.processed() == 0;
        lastAt = now;
        partitions = samples.size();
        uncommitted = nextUncommitted;
        committed = nextCommitted;
        end = nextEnd;
        endOfCommitted = nextEndOfCommitted;
        return step;
    }

    /** A plain mean while the unit is younger than the time constant. */
    private double smooth(double rate, long arrived, double now, double timeConstant) {
        double elapsed = now - lastAt;
        double share = Math.max(1 - Math.exp(-elapsed / timeConstant), elapsed / (now - firstAt));
        return rate + share * ((double) arrived / elapsed - rate);
    }

    /** Whether enough samples have shown its rate. */
    boolean hasRate() {
        return lastAt - firstAt >= RECENT;
    }

    /** Offsets per interval. */
    double rate(boolean isRecent) {
        return isRecent ? recent : steady;
    }

    /** Without a committed offset, a new owner would begin where {@code auto.offset.reset} says, and skip or repeat records. */
    boolean isCommitted() {
        return partitions > 0 && uncommitted == 0;
    }
}
