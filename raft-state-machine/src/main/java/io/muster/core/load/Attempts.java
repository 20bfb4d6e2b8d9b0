package io.muster.core.load;

import io.muster.core.load.LoadAdvice.MemberLoad;
import io.muster.core.load.LoadAdvice.State;
import io.muster.core.load.LoadAdvice.Verdict;
import io.muster.core.value.load.LoadMove;
import io.muster.core.value.load.LoadWeights;
import io.muster.core.value.load.UnitId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The rounds of moves against one overload, and whether they helped. Offsets are not work, and a capacity may be a guess, so each round
 * is checked. Times are in sample intervals. Not thread-safe.
 */
final class Attempts {
    /** For the members of a round to show their new pace. */
    private static final double SETTLING = 6;

    /** After the second round that did not help. It doubles with each further one. */
    private static final double FIRST_HOLD = 90;

    /** The overload is over once no member has shown it for this long. */
    private static final double QUIET = 30;

    /** A round has helped if it leaves the busiest member this far below its busiest donor. */
    private static final double HELPED = 0.95;

    private final LoadWeights weights;

    /** The member that each moved unit was first taken from. */
    private final Map<UnitId, String> origins = new HashMap<>();

    /** Overloaded members that the last round could not relieve. */
    private Set<String> passedOver = Set.of();

    private double busiestDonor = Double.POSITIVE_INFINITY;
    private double lastRoundAt;
    private double overloadedAt;
    private int failures;

    /** @param weights the group's steady weights now */
    Attempts(LoadWeights weights) {
        this.weights = weights;
    }

    void onRound(double now, LoadAdvice advice) {
        failures = failuresWith(advice.members());
        lastRoundAt = now;
        overloadedAt = now;
        List<LoadMove> moves = advice.plan().moves();
        if (advice.verdict() == Verdict.UNDO) {
            origins.clear();
            // The overload that returns counts as one more failure.
            busiestDonor = 0;
            return;
        }
        moves.forEach(move -> origins.putIfAbsent(move.unit(), move.from()));
        Set<String> donors = moves.stream().map(LoadMove::from).collect(Collectors.toSet());
        passedOver = advice.members().stream()
                .filter(member -> member.state() == State.OVERLOADED && !donors.contains(member.memberId()))
                .map(MemberLoad::memberId)
                .collect(Collectors.toSet());
        busiestDonor = busiestOverloaded(advice.members());
    }

    void onOverloaded(double now) {
        overloadedAt = now;
    }

    /** Whether what these rounds have shown no longer counts, because the overload is over or the load has shifted. */
    boolean isOver(double now, LoadWeights steady) {
        return now - overloadedAt > QUIET || steady.differsFrom(weights);
    }

    boolean isSettling(double now) {
        return now - lastRoundAt < SETTLING;
    }

    boolean hasFailed(List<MemberLoad> members) {
        return busiestOverloaded(members) > HELPED * busiestDonor;
    }

    /** One failure may have taught a capacity, so it gets a second try. */
    boolean holds(double now, List<MemberLoad> members) {
        int failed = failuresWith(members);
        return failed >= 2 && now - lastRoundAt < FIRST_HOLD * Math.pow(2, failed - 2);
    }

    private int failuresWith(List<MemberLoad> members) {
        return failures + (hasFailed(members) ? 1 : 0);
    }

    private double busiestOverloaded(List<MemberLoad> members) {
        return members.stream()
                .filter(member -> member.state() == State.OVERLOADED && !passedOver.contains(member.memberId()))
                .mapToDouble(member -> member.rate() / member.capacity().orElseThrow())
                .max()
                .orElse(0);
    }

    /** The owners from before the first round, if they are clearly better by what is known now. */
    Optional<int[]> undo(Measures measures, double[] capacities) {
        Layout layout = measures.layout();
        Map<String, Integer> indexes = new HashMap<>();
        IntStream.range(0, capacities.length)
                .forEach(member -> indexes.put(layout.members().get(member).id(), member));
        int[] owners = measures.owners();
        for (int unit = 0; unit < owners.length; unit++) {
            Integer origin = indexes.get(origins.getOrDefault(layout.units().get(unit).id(), ""));
            if (origin != null && measures.units().get(unit).isMovable() && layout.mayMove(unit, origin)) {
                owners[unit] = origin;
            }
        }
        double[] now = measures.rates(measures.owners());
        double[] undone = measures.rates(owners);
        double busiestNow = 0;
        double busiestUndone = 0;
        for (int member = 0; member < capacities.length; member++) {
            if (now[member] != undone[member]) {
                busiestNow = Math.max(busiestNow, now[member] / capacities[member]);
                busiestUndone = Math.max(busiestUndone, undone[member] / capacities[member]);
            }
        }
        return busiestUndone < HELPED * busiestNow ? Optional.of(owners) : Optional.empty();
    }
}
