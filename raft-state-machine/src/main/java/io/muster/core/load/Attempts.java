package io.muster.core.load;

import io.muster.core.load.LoadAdvice.MemberLoad;
import io.muster.core.load.LoadAdvice.State;
import io.muster.core.load.LoadAdvice.Verdict;
import io.muster.core.value.load.LoadMove;
import io.muster.core.value.load.LoadWeights;
import io.muster.core.value.load.UnitId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The rounds of moves against one overload, and whether they helped. Offsets are not work, and a capacity may be a guess, so each round
 * is checked. A unit moves once and perhaps back, so the moves end. Times are in sample intervals. Not thread-safe.
 */
final class Attempts {
    /** For the members of a round to show their new pace. */
    private static final double SETTLING = 6;

    /** For those that commit rarely. */
    private static final double MAX_SETTLING = 60;

    /** One failure may have taught a capacity, so it gets a second try. */
    private static final int MAX_FAILURES = 2;

    /** The overload is over once no member has shown it for this long. */
    private static final double QUIET = 30;

    /** A round has helped if it leaves the busiest member this far below its busiest donor. */
    private static final double HELPED = 0.95;

    /** How much more slowly the backlog must have grown before the moves, if the busiest member was no better off then. */
    private static final double MIN_EXCESS_GAIN = 0.2;

    private final LoadWeights weights;
    private final List<String> memberIds;

    /** The member that each moved unit was first taken from. */
    private final Map<UnitId, String> origins = new HashMap<>();

    private final Set<String> receivers = new HashSet<>();

    /** Overloaded members that the last round could not relieve. */
    private Set<String> passedOver = Set.of();

    private double busiestDonor = Double.POSITIVE_INFINITY;
    private double lastRoundAt;
    private double overloadedAt;
    private boolean awaitsReceiver;
    private int failures;

    private boolean isUndone;

    /** @param weights the group's steady weights now */
    Attempts(LoadWeights weights, List<MemberLoad> members) {
        this.weights = weights;
        memberIds = members.stream().map(MemberLoad::memberId).toList();
    }

    void onRound(double now, LoadAdvice advice) {
        failures = failuresWith(advice.members());
        lastRoundAt = now;
        overloadedAt = now;
        List<LoadMove> moves = advice.plan().moves();
        isUndone = advice.verdict() == Verdict.UNDO;
        moves.forEach(move -> origins.putIfAbsent(move.unit(), move.from()));
        moves.forEach(move -> receivers.add(move.to()));
        Set<String> donors = moves.stream().map(LoadMove::from).collect(Collectors.toSet());
        passedOver = advice.members().stream()
                .filter(member -> member.state() == State.OVERLOADED && !donors.contains(member.memberId()))
                .map(MemberLoad::memberId)
                .collect(Collectors.toSet());
        busiestDonor = busiestOverloaded(advice.members());
    }

    void onSample(double now, Measures measures) {
        awaitsReceiver = false;
        for (int index = 0; index < measures.members().size(); index++) {
            Measures.OfMember member = measures.members().get(index);
            boolean hasReceived =
                    receivers.contains(measures.layout().members().get(index).id());
            awaitsReceiver |= hasReceived && !member.isKnown();
            if (member.isOverloaded() || (hasReceived && member.state() != State.KEEPS_UP)) {
                overloadedAt = now;
            }
        }
    }

    /** Whether what these rounds have shown no longer counts, because the overload is over, or the load or the members have changed. */
    boolean isOver(double now, LoadWeights steady, Layout layout) {
        return now - overloadedAt > QUIET
                || steady.differsFrom(weights)
                || !layout.members().stream().map(Layout.Member::id).toList().equals(memberIds);
    }

    Set<UnitId> moved() {
        return origins.keySet();
    }

    boolean isSettling(double now) {
        return now - lastRoundAt < (awaitsReceiver ? MAX_SETTLING : SETTLING);
    }

    boolean hasGivenUp(List<MemberLoad> members) {
        return isUndone || failuresWith(members) >= MAX_FAILURES;
    }

    private int failuresWith(List<MemberLoad> members) {
        return failures + (busiestOverloaded(members) > HELPED * busiestDonor ? 1 : 0);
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
            Integer origin =
                    indexes.get(origins.getOrDefault(layout.units().get(unit).id(), ""));
            if (origin != null && measures.units().get(unit).isMovable() && layout.mayMove(unit, origin)) {
                owners[unit] = origin;
            }
        }
        double[] now = measures.rates(measures.owners());
        double[] undone = measures.rates(owners);
        double busiestNow = 0;
        double busiestUndone = 0;
        double excessNow = 0;
        double excessUndone = 0;
        for (int member = 0; member < capacities.length; member++) {
            if (now[member] != undone[member]) {
                busiestNow = Math.max(busiestNow, now[member] / capacities[member]);
                busiestUndone = Math.max(busiestUndone, undone[member] / capacities[member]);
                excessNow += Math.max(0, now[member] - capacities[member]);
                excessUndone += Math.max(0, undone[member] - capacities[member]);
            }
        }
        boolean wasBetter = busiestUndone < HELPED * busiestNow || excessUndone < (1 - MIN_EXCESS_GAIN) * excessNow;
        return wasBetter && !isUndone ? Optional.of(owners) : Optional.empty();
    }
}
