package io.muster.core.load;

import static io.muster.core.load.Layout.NOBODY;
import static io.muster.core.load.Measures.CATCH_UP;
import static io.muster.core.load.Measures.SETTLING;

import io.muster.core.load.LoadAdvice.Verdict;
import io.muster.core.load.LoadPlanner.Outcome;
import io.muster.core.value.load.LoadWeights;
import java.util.List;

/**
 * The rounds of moves against one overload. Offsets are not work, and a capacity may be a guess, so each round is compared with the best
 * assignment before it. Times are in sample intervals. Not thread-safe.
 */
final class Attempts {
    /** A round that has failed has taught a capacity or a cost, so there are more. */
    private static final int MAX_FAILURES = 4;

    private final TopicCosts costs;
    private final LoadWeights weights;
    /** The group before the first round. */
    private final Measures first;

    private final double firstRoundAt;
    /** The group under the assignment to go back to. */
    private Measures best;

    private double lastRoundAt;
    private int failures;
    /** A unit that stayed as far behind whoever owned it, and whatever else its owner read. */
    private int selfLimited = NOBODY;

    /** Begins with the first round. The measures and weights are from before it. */
    Attempts(double now, Measures measures, LoadWeights weights, TopicCosts costs) {
        this.costs = costs;
        this.weights = weights;
        first = measures.inOrderOf(measures.layout().members());
        best = first;
        firstRoundAt = now;
        lastRoundAt = now;
    }

    /** @param measures from before the round */
    void onRound(double now, Measures measures, Verdict verdict) {
        Comparison comparison = compare(now, measures);
        failures += comparison.hasFailed() ? 1 : 0;
        // What seemed the best may have been judged too early, so it must stand against the start again.
        best = verdict == Verdict.UNDO
                ? first
                : comparison.hasFailed()
                        ? best
                        : measures.inOrderOf(measures.layout().members());
        lastRoundAt = now;
    }

    /** Whether what these rounds have shown no longer counts, because the load or the members have changed. */
    boolean isOutdated(Measures measures, LoadWeights present) {
        return present.differsFrom(weights) || !ids(measures.layout()).equals(ids(first.layout()));
    }

    private static List<List<?>> ids(Layout layout) {
        return List.of(
                layout.members().stream().map(Layout.Member::stableId).sorted().toList(),
                layout.units().stream().map(Layout.Unit::id).toList());
    }

    /** Some member must be overloaded. */
    Outcome next(double now, Measures measures) {
        lastRoundAt = measures.layout().awaitsWarmUps() ? now : lastRoundAt;
        Comparison comparison = compare(now, measures);
        if (now - lastRoundAt < (comparison.isMeasured() ? SETTLING : 2 * CATCH_UP)) {
            return Outcome.still(Verdict.MEASURING, measures, NOBODY);
        }
        selfLimited = selfLimited == NOBODY ? comparison.selfLimited() : selfLimited;
        if (selfLimited != NOBODY) {
            return Outcome.still(Verdict.DID_NOT_HELP, measures, selfLimited);
        }
        Outcome next =
                failures + (comparison.hasFailed() ? 1 : 0) < MAX_FAILURES && now - firstRoundAt < Measures.HORIZON
                        ? LoadPlanner.plan(costs.weigh(measures))
                        : Outcome.still(Verdict.DID_NOT_HELP, measures, NOBODY);
        return next.verdict() != Verdict.MOVE && comparison.isWorse() ? comparison.undo() : next;
    }

    private Comparison compare(double now, Measures measures) {
        return new Comparison(
                costs.weigh(best.inOrderOf(measures.layout().members())),
                costs.weigh(measures),
                now - lastRoundAt > CATCH_UP);
    }
}
