package io.muster.admin.load;

import static io.muster.admin.load.Measures.CATCH_UP;
import static io.muster.admin.load.Measures.MARGIN;
import static io.muster.admin.load.Measures.SETTLING;

import io.muster.admin.load.CommitSeries.Commit;
import io.muster.admin.load.LoadAdvice.State;
import io.muster.admin.load.Measures.OfMember;
import io.muster.admin.load.UnitRate.Step;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** Infers from one member's commits whether it keeps up, and what its capacity is. Times and rates are as in {@link Measures}. Not thread-safe. */
final class MemberPace {
    /** Records are late once they are this many commit intervals old. The factor is above 1 because a sink commits only what it has already flushed. */
    private static final double LATE = 1.35;

    /** A member that does not commit in every sample may work in batches, so its records are not late before this age. */
    private static final double MAX_BATCH = 4;

    private static final double NEVER = Double.POSITIVE_INFINITY;

    private final TopicMix mix;
    private CommitSeries commits = new CommitSeries();
    private long processed;
    private long arrived;
    private double committedAt = NEVER;
    private double lastPause;
    private double usualPause;

    private double handled;
    private double timingError;
    private double capacity;
    private double measuredAt;
    /** The last capacity measured while the member was saturated, so that its backlog was certainly not held on purpose. */
    private double shownCapacity;

    private boolean isMeasuredNow;
    private boolean isFarBehind;
    private OptionalDouble trend = OptionalDouble.empty();
    private double lateSince = NEVER;
    private double overloadedSince = NEVER;
    /** Since when the member has repeatedly had a backlog that is no older than usual for its topics, and may therefore be held on purpose. */
    private double holdsSince = NEVER;

    private long heldThen;

    MemberPace(TopicCosts costs) {
        mix = new TopicMix(costs);
    }

    /** Forgets the commits, because they were for other partitions or cannot be compared with later ones. */
    void restart() {
        commits = new CommitSeries();
        committedAt = NEVER;
        mix.end();
        isMeasuredNow = false;
        trend = OptionalDouble.empty();
        lateSince = NEVER;
    }

    /** @param backlog the offsets that wait, or 0 if the member has reached the end of the partitions for which it committed */
    void onSample(double now, Step step, long backlog, Map<String, Double> processedByKey) {
        processed += step.processed();
        arrived += step.arrived();
        if (step.processed() == 0 && step.waiting() > 0) {
            return;
        }
        boolean wasBehind = backlog() > 0;
        double pause = Math.max(0, now - committedAt);
        if (step.processed() > 0) {
            // The pauses of a poll loop that falls behind only grow. Any other pause shows the usual commit interval.
            double usual = backlog == 0 ? Math.max(pause, lastPause) : MARGIN * (pause + 1) < lastPause ? lastPause : 0;
            usualPause = Math.max(usualPause * Math.exp(-pause / (2 * CATCH_UP)), Math.min(usual, SETTLING));
            lastPause = pause;
            committedAt = now;
        }
        commits.add(
                new Commit(now, step.processed() > 0 ? pause : 0, processed, arrived - processed, backlog, step.age()));
        measurePace();
        judgeBacklog(now, step);
        if (wasBehind && backlog > 0) {
            mix.onCommit(pause, processedByKey, trend.isPresent() || now - lateSince >= SETTLING);
        } else {
            mix.end();
        }
    }

    private void measurePace() {
        Optional<Commit> start = commits.startOfPresentPace();
        isMeasuredNow = start.isPresent() && backlog() > 0;
        overloadedSince = isMeasuredNow ? overloadedSince : NEVER;
        start.ifPresent(first -> {
            // A member that keeps up may be idle between two batches, so its pace is not lowered here.
            handled = Math.max(
                    isMeasuredNow ? 0 : handled, (double) (processed - first.processed()) / commits.since(first));
            timingError = 1 / Math.max(2, commits.since(first));
        });
    }

    private void judgeBacklog(double now, Step step) {
        double rhythm = LATE * Math.max(commits.shortestPause(), usualPause);
        double batch = Math.max(commits.longestPause(), usualPause) > LATE ? MAX_BATCH : 0;
        double usualAge = Math.max(rhythm, batch);

        isFarBehind = Double.isFinite(step.overdue()) && step.overdue() > usualAge + CATCH_UP;
        lateSince = backlog() > 0 && step.overdue() > usualAge ? Math.min(lateSince, now) : NEVER;
        // A backlog that is usually present fluctuates, so the member must stay late for a while.
        boolean isLate = now - lateSince >= (now - holdsSince > CATCH_UP ? usualAge : 0);
        // A topic's usual delay may itself come from an overload. The age then changes by minutes, so a member that is
        // not late needs a much larger change to show a trend.
        trend = isMeasuredNow && step.age() > usualAge
                ? commits.trend(handled, isLate ? 1 : 2 * SETTLING + usualAge)
                : OptionalDouble.empty();
        boolean mayBeFull = trend.isPresent() || isLate || Double.isNaN(step.age());
        if (mayBeFull && isMeasuredNow) {
            capacity = handled;
            measuredAt = now;
        }
        if (mayBeFull || (backlog() == 0 && commits.size() > SETTLING)) {
            holdsSince = NEVER;
        } else if (backlog() > 0) {
            // A backlog that keeps doubling is not held on purpose.
            if (holdsSince == NEVER || backlog() > 2 * heldThen) {
                holdsSince = now;
                heldThen = backlog();
            }
        }
    }

    /**
     * @param rate the member's current traffic, which may have fallen since its last commit
     * @param followsOverload whether a member of the group recently stayed behind. A steady backlog then counts as left over from that overload
     * @param restedAt when the group was last at rest. An older capacity is ignored, because what slowed the member may be gone
     */
    OfMember measure(double now, double rate, boolean followsOverload, double restedAt, double storedCapacity) {
        // The pace is capped at the traffic, because a consumer that seeks ahead has not processed what it skipped.
        handled = isMeasuredNow ? handled : Math.min(handled, rate);
        boolean isBehind = !commits.isStale(now) && backlog() > 0 && now - holdsSince <= CATCH_UP;
        boolean isCurrent = isBehind && isMeasuredNow;
        boolean isLeftBehind = isCurrent
                && (followsOverload || isFarBehind)
                && commits.latest().at() - lateSince >= SETTLING;
        boolean isSaturated = isLeftBehind || (isCurrent && trend.isPresent());
        shownCapacity = isSaturated ? capacity : shownCapacity;
        State state = isBehind ? State.BEHIND : commits.isStale(now) ? State.UNKNOWN : State.KEEPS_UP;
        if (isCurrent && (isLeftBehind || staysBehind()) && takesLong(rate - capacity)) {
            overloadedSince = Math.min(overloadedSince, now);
            state = State.OVERLOADED;
        }
        return new OfMember(
                state,
                measuredAt > restedAt ? capacity : 0,
                isCurrent,
                isSaturated,
                Math.max(0, now - overloadedSince),
                handled,
                timingError,
                storedCapacity,
                mix.latest());
    }

    /** Whether the member's backlog grows, or shrinks too slowly. */
    boolean staysBehind() {
        return trend.isPresent() && takesLong(trend.getAsDouble());
    }

    /** Whether a backlog would remain after the allowed time, at this growth per interval. The longer an overload has lasted, the more time is allowed. */
    private boolean takesLong(double growth) {
        double allowed =
                Math.max(CATCH_UP, Math.min(2 * (commits.latest().at() - overloadedSince), Measures.HORIZON / 2));
        return (double) backlog() + growth * allowed > 0;
    }

    /** Returns the capacity to report, or 0 if none is known or the measurement is older than {@link Measures#HORIZON}. */
    double shownCapacity(double now) {
        return shownCapacity == 0 || now - measuredAt > Measures.HORIZON ? 0 : Math.max(shownCapacity, handled);
    }

    long backlog() {
        return commits.backlog();
    }

    double handled() {
        return handled;
    }
}
