package io.muster.core.load;

import static io.muster.core.load.Layout.NOBODY;
import static io.muster.core.load.Measures.MARGIN;

import io.muster.core.load.LoadAdvice.Verdict;
import io.muster.core.load.LoadPlanner.Outcome;
import io.muster.core.load.Measures.OfMember;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/** A group's present assignment against an earlier one of the same members and units, both with the present traffic. */
final class Comparison {
    private final Measures earlier;
    private final Measures measures;
    private final int[] undoneOwners;
    private final BitSet affected;
    private final Outlook present;
    private final Outlook undone;
    private final boolean isLongAgo;

    /** @param isLongAgo whether a member's pace may have changed for other reasons than the moves */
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
        affected = Outlook.affected(owners, undoneOwners);
        double[] now = shown(measures, earlier);
        double[] then = shown(earlier, measures);
        Arrays.setAll(
                then, member -> isLongAgo && measures.members().get(member).isSaturated() ? now[member] : then[member]);
        present = Outlook.of(measures, now, owners, affected);
        undone = Outlook.of(measures, then, undoneOwners, affected);
    }

    /** The capacities under one assignment. A member that kept up with it had room, whatever it handled of other records. */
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

    /** Whether all members that gave or got a unit have shown their new pace. */
    boolean isMeasured() {
        return affected.stream()
                .allMatch(member -> measures.members().get(member).isKnown());
    }

    boolean hasFailed() {
        return !affected.isEmpty() && !present.isBetterThan(undone);
    }

    /** If each is better in one respect, the earlier one wins only at first. */
    boolean isWorse() {
        return present.isWorseThan(undone) && !(isLongAgo && undone.isWorseThan(present));
    }

    Outcome undo() {
        return new Outcome(
                Verdict.UNDO, undoneOwners, Capacities.guesses(measures).get(0), NOBODY, false);
    }

    /**
     * A unit that was behind beside others that were not, if the moves have changed neither which units are behind nor how fast they
     * fall back. That is how a thread for each partition shows. {@link Layout#NOBODY} otherwise.
     */
    int selfLimited() {
        int[] owners = earlier.owners();
        int[] units = IntStream.range(0, owners.length)
                .filter(unit -> owners[unit] != NOBODY && affected.get(owners[unit]))
                .toArray();
        double promised = Outlook.of(measures, shown(earlier, earlier), measures.owners(), donors())
                .waiting();
        if (2 * present.waiting() < promised + undone.waiting()
                || present.waiting() > Outlook.MUCH * undone.waiting()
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
