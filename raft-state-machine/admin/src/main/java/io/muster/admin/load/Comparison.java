package io.muster.admin.load;

import static io.muster.admin.load.Measures.MARGIN;
import static io.muster.core.load.Layout.NOBODY;

import io.muster.admin.load.LoadAdvice.Verdict;
import io.muster.admin.load.LoadPlanner.Outcome;
import io.muster.admin.load.Measures.OfMember;
import io.muster.core.load.Layout;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/** Compares a group's current assignment with an earlier one of the same members and units. Both are evaluated with the current traffic. */
final class Comparison {
    private final Measures earlier;
    private final Measures measures;
    private final int[] undoneOwners;
    private final BitSet affected;
    private final BacklogForecast present;
    private final BacklogForecast undone;
    private final boolean isLongAgo;

    /** @param isLongAgo whether the moves are so old that a member's pace may have changed for other reasons */
    Comparison(Measures earlier, Measures measures, boolean isLongAgo) {
        this.earlier = earlier;
        this.isLongAgo = isLongAgo;
        this.measures = measures;
        int[] owners = measures.owners();
        int[] before = earlier.owners();
        undoneOwners = IntStream.range(0, owners.length)
                .map(unit -> before[unit] != NOBODY
                                && measures.units().get(unit).isMovable()
                                && measures.layout().mayMove(unit, before[unit])
                        ? before[unit]
                        : owners[unit])
                .toArray();
        affected = BacklogForecast.affected(owners, undoneOwners);
        double[] now = shown(measures, earlier);
        double[] then = shown(earlier, measures);
        Arrays.setAll(
                then, member -> isLongAgo && measures.members().get(member).isSaturated() ? now[member] : then[member]);
        present = BacklogForecast.of(measures, now, owners, affected);
        undone = BacklogForecast.of(measures, then, undoneOwners, affected);
    }

    /**
     * Returns the members' capacities under the first argument's assignment. A member that kept up with that assignment is assumed to have had spare capacity,
     * even if it was slower under the other one, where it read other records.
     */
    private double[] shown(Measures one, Measures other) {
        double[] rates = measures.rates(one.owners());
        return IntStream.range(0, rates.length)
                .mapToDouble(index -> {
                    OfMember member = one.members().get(index);
                    return member.isMeasuredNow() && member.capacity() > 0
                            ? member.capacity()
                            : Math.max(
                                    Math.max(1, MARGIN * rates[index]),
                                    other.members().get(index).capacity());
                })
                .toArray();
    }

    /** Whether every member that lost or gained a unit has shown its new pace. */
    boolean isMeasured() {
        return affected.stream()
                .allMatch(member -> measures.members().get(member).isKnown());
    }

    boolean hasFailed() {
        return !affected.isEmpty() && !present.isBetterThan(undone);
    }

    /** Whether the moves should be undone. If each assignment is worse in one respect, the earlier one wins only while the moves are recent. */
    boolean isWorse() {
        return present.isWorseThan(undone) && !(isLongAgo && undone.isWorseThan(present));
    }

    Outcome undo() {
        return new Outcome(
                Verdict.UNDO, undoneOwners, Capacities.guesses(measures).get(0), NOBODY, false);
    }

    /**
     * Returns a unit that no move can speed up, or {@link Layout#NOBODY}. Such a unit was behind while others of the same member kept up, and the moves changed
     * neither which units are behind nor how fast they fall back. A consumer with one thread per partition behaves like this.
     */
    int unitThatNoMoveHelps() {
        int[] owners = earlier.owners();
        int[] units = IntStream.range(0, owners.length)
                .filter(unit -> owners[unit] != NOBODY && affected.get(owners[unit]))
                .toArray();
        double promised = BacklogForecast.of(measures, shown(earlier, earlier), measures.owners(), donors())
                .waiting();
        if (2 * present.waiting() < promised + undone.waiting()
                || present.waiting() > BacklogForecast.MUCH * undone.waiting()
                || Arrays.stream(units).anyMatch(unit -> isBehind(earlier, unit) != isBehind(measures, unit))) {
            return NOBODY;
        }
        double[] prompt = earlier.sums(owners, unit -> unit.backlog() == 0 ? unit.rate() : 0);
        return Arrays.stream(units)
                .filter(unit -> isBehind(earlier, unit) && prompt[owners[unit]] > 0)
                .findFirst()
                .orElse(NOBODY);
    }

    private BitSet donors() {
        return earlier.overloaded().filter(affected::get).collect(BitSet::new, BitSet::set, BitSet::or);
    }

    private static boolean isBehind(Measures measures, int unit) {
        return measures.units().get(unit).backlog() > 0;
    }
}
