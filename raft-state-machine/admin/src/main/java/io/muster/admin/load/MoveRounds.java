package io.muster.admin.load;

import static io.muster.admin.load.Measures.CATCH_UP;
import static io.muster.admin.load.Measures.SETTLING;
import static io.muster.core.load.Layout.NOBODY;

import io.muster.admin.load.LoadAdvice.Verdict;
import io.muster.admin.load.LoadPlanner.Outcome;
import io.muster.core.load.Layout;
import io.muster.core.value.load.LoadWeights;
import java.util.List;

/**
 * Tracks the rounds of moves that try to end one overload. A round can fail, because offsets do not measure work and a capacity may be a guess. Each round is
 * therefore compared with the best assignment before it. Times are in sample intervals. Not thread-safe.
 */
final class MoveRounds {
    /** Several rounds may fail, because a failed round reveals a capacity or a topic's cost that improves the next plan. */
    private static final int MAX_FAILURES = 4;

    private final TopicCosts costs;
    private final LoadWeights weights;
    /** The group's measures before the first round. */
    private final Measures first;

    private final double firstRoundAt;
    /** The group's measures under the best assignment so far, which an undo restores. */
    private Measures best;

    private double lastRoundAt;
    private int failures;
    /** A unit whose backlog the moves did not affect, as when a consumer has one thread per partition. No further round is planned once one is found. */
    private int unitThatNoMoveHelps = NOBODY;

    /** Records the first round. The measures and weights are those from before its moves. */
    MoveRounds(double now, Measures measures, LoadWeights weights, TopicCosts costs) {
        this.costs = costs;
        this.weights = weights;
        first = measures.inOrderOf(measures.layout().members());
        best = first;
        firstRoundAt = now;
        lastRoundAt = now;
    }

    /** Records a later round. The measures are those from before its moves. */
    void onRound(double now, Measures measures, Verdict verdict) {
        Comparison comparison = compare(now, measures);
        failures += comparison.hasFailed() ? 1 : 0;
        // An undo restores an assignment that may have been rated best too early, so the next comparison is with the
        // original assignment.
        best = verdict == Verdict.UNDO
                ? first
                : comparison.hasFailed()
                        ? best
                        : measures.inOrderOf(measures.layout().members());
        lastRoundAt = now;
    }

    /** Whether the weights, members or units have changed since the first round, which makes the results of these rounds meaningless. */
    boolean isOutdated(Measures measures, LoadWeights present) {
        return present.differsFrom(weights) || !ids(measures.layout()).equals(ids(first.layout()));
    }

    private static List<List<?>> ids(Layout layout) {
        return List.of(
                layout.members().stream().map(Layout.Member::stableId).sorted().toList(),
                layout.units().stream().map(Layout.Unit::id).toList());
    }

    /** Decides whether to wait for the last round's effect, plan another round, undo the moves or give up. Some member must be overloaded. */
    Outcome next(double now, Measures measures) {
        lastRoundAt = measures.layout().awaitsWarmUps() ? now : lastRoundAt;
        Comparison comparison = compare(now, measures);
        if (now - lastRoundAt < (comparison.isMeasured() ? SETTLING : 2 * CATCH_UP)) {
            return Outcome.still(Verdict.MEASURING, measures, NOBODY);
        }
        unitThatNoMoveHelps = unitThatNoMoveHelps == NOBODY ? comparison.unitThatNoMoveHelps() : unitThatNoMoveHelps;
        if (unitThatNoMoveHelps != NOBODY) {
            return Outcome.still(Verdict.DID_NOT_HELP, measures, unitThatNoMoveHelps);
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
