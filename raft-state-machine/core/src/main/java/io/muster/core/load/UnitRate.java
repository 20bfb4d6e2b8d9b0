package io.muster.core.load;

import static io.muster.core.load.Measures.MARGIN;

import java.util.List;

/** What the samples show of one unit. Offsets are summed over its partitions, and times are in sample intervals. Not thread-safe. */
final class UnitRate {
    final ArrivalRate arrivals = new ArrivalRate();

    /** The member that read it at the last sample; empty if none did. */
    String reader = "";
    /** Whether it stood still while its owner had no other backlog. A member that is behind may just not have come to it. */
    boolean isStuck;

    /** Whether the group was seen to begin with old records. */
    private boolean isReplayed;

    private double lastAt;
    private List<OffsetSample> last = List.of();

    /**
     * What changed between two samples.
     *
     * @param waiting what had arrived by the earlier sample and is not committed yet. After a commit, that is a backlog however rare
     *     commits are
     * @param age of the oldest record that a commit has left behind. If that is not known, it is NaN for a record that may be held on
     *     purpose, and infinite for any other
     * @param overdue the part of that age that is not usual for the topic
     */
    record Step(long processed, long arrived, long waiting, double age, double overdue) {
        /** For offsets that cannot be compared, as after a seek. */
        static final Step BREAK = new Step(-1, 0, 0, 0, 0);

        static final Step NOTHING = new Step(0, 0, 0, 0, 0);

        boolean isBreak() {
            return processed < 0 || arrived < 0;
        }

        Step plus(Step other) {
            return isBreak() || other.isBreak()
                    ? BREAK
                    : new Step(
                            processed + other.processed,
                            arrived + other.arrived,
                            waiting + other.waiting,
                            Math.max(age, other.age),
                            Math.max(overdue, other.overdue));
        }
    }

    Step onSample(double now, List<OffsetSample> samples, long intervalMillis) {
        Step step = samples.size() == last.size() && now > lastAt ? Step.NOTHING : Step.BREAK;
        for (int index = 0; index < samples.size() && !step.isBreak(); index++) {
            step = step.plus(between(last.get(index), samples.get(index), (double) intervalMillis));
            isReplayed |= samples.get(index).start() != OffsetSample.NONE;
        }
        if (!step.isBreak()) {
            arrivals.onSample(now - lastAt, step.arrived());
        }
        isStuck &= step.processed() == 0;
        lastAt = now;
        last = List.copyOf(samples);
        return step;
    }

    private Step between(OffsetSample before, OffsetSample after, double interval) {
        long arrived = after.end() - before.end();
        if (after.committed() == OffsetSample.NONE) {
            return new Step(
                    0, arrived, after.start() == OffsetSample.NONE ? arrived : after.end() - after.start(), 0, 0);
        }
        long from = Math.max(before.committed(), before.start());
        if (from == OffsetSample.NONE) {
            return Step.BREAK;
        }
        // The last offset may be a transaction marker, which need never be committed.
        long waiting = Math.max(0, before.end() - after.committed() - 1);
        if (waiting == 0 || after.committed() == from) {
            return new Step(after.committed() - from, arrived, waiting, 0, 0);
        }
        double held = after.heldMillis() == OffsetSample.NONE ? Double.NaN : (double) after.heldMillis() / interval;
        double unknown = held < 1 || isReplayed ? Double.POSITIVE_INFINITY : Double.NaN;
        double age = after.ageMillis() == OffsetSample.NONE ? unknown : (double) after.ageMillis() / interval;
        return new Step(
                after.committed() - from,
                arrived,
                waiting,
                age,
                held < 1 || Double.isInfinite(age) ? age : age - MARGIN * held);
    }

    boolean isFlaggedStuck() {
        return last.stream().anyMatch(OffsetSample::isStuck);
    }

    /** Without a committed offset, a new owner would begin where {@code auto.offset.reset} says, and skip or repeat records. */
    boolean isCommitted() {
        return !last.isEmpty() && last.stream().allMatch(sample -> sample.committed() != OffsetSample.NONE);
    }
}
