package io.muster.core.load;

import static io.muster.core.load.Layout.NOBODY;

import io.muster.core.load.LoadAdvice.Verdict;
import io.muster.core.load.Measures.OfUnit;
import io.muster.core.value.load.UnitId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds the few moves that relieve a group's overloaded members most. A pure function of the measures. */
final class LoadPlanner {
    /** What a plan must take off an overloaded member, without making another as busy. */
    private static final double MIN_GAIN = 0.1;

    /** A move leaves no member busier than this. */
    private static final double MAX_BUSY = 0.95;

    /** A member that is this close to the average gives up nothing more. */
    private static final double BAND = 1.1;

    /** A member beyond this may be the next to fall behind, so it is relieved in the same round. */
    private static final double WIDE_BAND = 1.15;

    /** Backlogs weigh at most this share of the group's spare capacity, so that a large one takes longer and does not decide alone. */
    private static final double MAX_BACKLOG_SHARE = 0.25;

    private static final int MIN_MOVES_PER_ROUND = 10;
    private static final int UNITS_PER_MOVE = 10;

    /** How many of the least busy members, and of the heaviest units, a step looks at. */
    private static final int CANDIDATES = 8;

    /** Bounds the pairs of a unit and a member that one round compares. */
    private static final long MAX_COMPARISONS = 20_000_000;

    private static final double EPSILON = 1e-3;

    private final Measures measures;
    private final Layout layout;
    private final Set<UnitId> resting;
    private final Bins bins;
    private final int[] before;
    private final double level;
    private final int maxMoves;
    private final List<Integer> moved = new ArrayList<>();
    private long comparisons;

    /**
     * @param owners after the moves
     * @param culprit the unit of {@link Verdict#TOO_HOT}
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Outcome(Verdict verdict, int[] owners, int culprit) {}

    private LoadPlanner(Measures measures, double[] capacities, Set<UnitId> resting) {
        this.resting = resting;
        this.measures = measures;
        layout = measures.layout();
        before = measures.owners();
        maxMoves = Math.max(MIN_MOVES_PER_ROUND, before.length / UNITS_PER_MOVE);
        double capacity = Arrays.stream(capacities).sum();
        double largest = Arrays.stream(capacities).max().orElseThrow();
        // What exceeds a whole member is no burden for the others.
        double rate = measures.units().stream()
                .mapToDouble(unit -> Math.min(unit.rate(), largest))
                .sum();
        double backlog = measures.units().stream().mapToDouble(OfUnit::backlog).sum();
        double backlogRate = Math.min(backlog / Measures.CATCH_UP, MAX_BACKLOG_SHARE * Math.max(0, capacity - rate));
        double[] weights = measures.units().stream()
                .mapToDouble(unit -> unit.rate() + backlogRate * (double) unit.backlog() / Math.max(1, backlog))
                .toArray();
        bins = new Bins(weights, capacities, before);
        level = (rate + backlogRate) / capacity;
    }

    /**
     * Some member must be overloaded.
     *
     * @param resting the units that must stay where they are
     */
    static Outcome plan(Measures measures, double[] capacities, Set<UnitId> resting) {
        return Capacities.differ(measures)
                ? new LoadPlanner(measures, capacities, resting).plan()
                : new Outcome(Verdict.BUSY, measures.owners(), NOBODY);
    }

    private Outcome plan() {
        double[] busyBefore = IntStream.range(0, bins.capacities.length)
                .mapToDouble(bins::busy)
                .toArray();
        relieve();
        double busiestReceiver = moved.stream()
                .mapToDouble(unit -> bins.busy(bins.owners[unit]))
                .max()
                .orElse(0);
        if (overloaded()
                .anyMatch(member ->
                        Math.max(bins.busy(member), busiestReceiver) <= (1 - MIN_GAIN) * busyBefore[member])) {
            return new Outcome(Verdict.MOVE, bins.owners, NOBODY);
        }
        int hottest = IntStream.range(0, before.length)
                .filter(unit -> before[unit] != NOBODY
                        && measures.members().get(before[unit]).isOverloaded())
                .boxed()
                .max(Comparator.comparingDouble(
                        unit -> measures.units().get(unit).rate()))
                .orElseThrow();
        if (level >= MAX_BUSY / BAND) {
            return new Outcome(Verdict.BUSY, before, NOBODY);
        }
        return measures.units().get(hottest).rate()
                        > MAX_BUSY * Arrays.stream(bins.capacities).max().orElseThrow()
                ? new Outcome(Verdict.TOO_HOT, before, hottest)
                : new Outcome(Verdict.NO_GAIN, before, NOBODY);
    }

    private IntStream overloaded() {
        return IntStream.range(0, bins.capacities.length)
                .filter(member -> measures.members().get(member).isOverloaded());
    }

    /** Overloaded members give up units, and so do those that are far above the average or have received some in this round. */
    private void relieve() {
        BitSet donors = new BitSet();
        overloaded().forEach(donors::set);
        IntStream.range(0, bins.capacities.length)
                .filter(member -> measures.members().get(member).isKnown() && bins.busy(member) > WIDE_BAND * level)
                .forEach(donors::set);
        while (!donors.isEmpty() && moved.size() < maxMoves && comparisons < MAX_COMPARISONS) {
            int donor = donors.stream()
                    .reduce((one, other) -> bins.busy(other) > bins.busy(one) ? other : one)
                    .orElseThrow();
            int done = moved.size();
            double limit = Math.min(MAX_BUSY, bins.busy(donor) - EPSILON);
            if (bins.busy(donor) <= Math.min(BAND * level, MAX_BUSY)
                    || !(moveOne(donor, limit) || makeRoom(donor, limit))) {
                donors.clear(donor);
            }
            moved.subList(done, moved.size()).forEach(unit -> donors.set(bins.owners[unit]));
        }
    }

    /** Makes the move after which the busier of the two members is least busy, if one leaves its receiver within the limit. */
    private boolean moveOne(int donor, double limit) {
        int bestUnit = NOBODY;
        int bestMember = NOBODY;
        double best = bins.busy(donor) - EPSILON;
        for (int unit : bins.unitsOf(donor)) {
            if (bins.busyWithout(donor, unit) >= best) {
                break;
            }
            for (int member : receivers(unit, limit)) {
                double busier = Math.max(bins.busyWithout(donor, unit), bins.busyWith(member, unit));
                if (busier < best && bins.busyWith(member, unit) <= limit) {
                    best = busier;
                    bestUnit = unit;
                    bestMember = member;
                }
            }
        }
        if (bestUnit != NOBODY) {
            move(bestUnit, bestMember);
        }
        return bestUnit != NOBODY;
    }

    /** Moves a unit that fits nowhere as it is, to a member that passes smaller ones on. */
    private boolean makeRoom(int donor, double limit) {
        List<Integer> heaviest = bins.unitsOf(donor).stream()
                .filter(unit -> isMovable(unit) && bins.busy(donor) - bins.busyWithout(donor, unit) > EPSILON)
                .limit(CANDIDATES)
                .toList();
        for (int unit : heaviest) {
            for (int member : receivers(unit, limit)) {
                if (bins.weights[unit] <= limit * bins.capacities[member] && exchange(unit, member, limit)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean exchange(int unit, int member, double limit) {
        int done = moved.size();
        move(unit, member);
        while (bins.busy(member) > limit) {
            if (moved.size() >= maxMoves || !moveOne(member, limit)) {
                while (moved.size() > done) {
                    int last = moved.remove(moved.size() - 1);
                    bins.move(last, before[last]);
                }
                return false;
            }
        }
        return true;
    }

    /** The least busy members that may take the unit. */
    private List<Integer> receivers(int unit, double limit) {
        List<Integer> receivers = new ArrayList<>();
        for (int member : isMovable(unit) ? bins.byBusy : List.<Integer>of()) {
            if (receivers.size() == CANDIDATES || bins.busy(member) >= limit || ++comparisons > MAX_COMPARISONS) {
                break;
            }
            if (member != before[unit] && measures.members().get(member).isKnown() && layout.mayMove(unit, member)) {
                receivers.add(member);
            }
        }
        return receivers;
    }

    private boolean isMovable(int unit) {
        return measures.units().get(unit).isMovable()
                && !resting.contains(layout.units().get(unit).id())
                && bins.owners[unit] == before[unit];
    }

    private void move(int unit, int member) {
        bins.move(unit, member);
        moved.add(unit);
    }
}
