package io.muster.admin.load;

import static io.muster.admin.load.Measures.MARGIN;

import java.util.List;

/** Tracks one unit's traffic and progress. Offsets are summed over the unit's partitions, and times are in sample intervals. Not thread-safe. */
final class UnitRate {
    final ArrivalRate arrivals = new ArrivalRate();

    /** The id of the member that read the unit at the last sample, or empty if none did. */
    String reader = "";
    /** Whether the unit stood still while its owner had no other backlog. A member that is behind may simply not have reached the unit yet. */
    boolean isStuck;

    /** Whether the group was seen to start reading at old records, whose backlog is then not held on purpose. */
    private boolean isReplayed;

    private double lastAt;
    private List<OffsetSample> last = List.of();

    /**
     * What changed between two samples.
     *
     * @param waiting the offsets that had arrived by the earlier sample and are still uncommitted. After a commit they are a backlog, however rarely the member
     *     commits
     * @param age the age of the oldest record that a commit has left behind. An unknown age is NaN if the record may be held on purpose, and otherwise infinite
     * @param overdue the part of that age that exceeds the topic's usual delay
     */
    record Step(long processed, long arrived, long waiting, double age, double overdue) {
        /** The step between offsets that cannot be compared, as after a seek. */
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

    /** Whether all partitions have a committed offset. Without one, a new owner would follow {@code auto.offset.reset}, and skip or repeat records. */
    boolean isCommitted() {
        return !last.isEmpty() && last.stream().allMatch(sample -> sample.committed() != OffsetSample.NONE);
    }
}
