package io.muster.core.load;

import static io.muster.core.load.Measures.MARGIN;
import static io.muster.core.load.Measures.MAX_BUSY;

import io.muster.core.load.Measures.OfUnit;
import java.util.BitSet;

/**
 * What some members are in for under an assignment, if rates and capacities stay as they are.
 *
 * @param waiting the time that their records wait in all, up to the horizon
 * @param busiest the largest share of its capacity that one of them gets, but at least 1
 */
record Outlook(double waiting, double busiest) {
    /** The factor by which moves must shorten a backlog that ends without them too. */
    static final double MUCH = 1.5;

    static Outlook of(Measures measures, double[] capacities, int[] owners, BitSet members) {
        double[] rates = measures.rates(owners);
        double[] backlogs = measures.sums(owners, OfUnit::backlog);
        double waiting = 0;
        double busiest = 1;
        for (int member : members.stream().toArray()) {
            double spare = capacities[member] - rates[member];
            double time = spare > 0 ? Math.min(Measures.HORIZON, backlogs[member] / spare) : Measures.HORIZON;
            waiting += time * (backlogs[member] - spare * time / 2);
            busiest = Math.max(busiest, rates[member] / capacities[member]);
        }
        return new Outlook(waiting, busiest);
    }

    /** The members whose units differ between two assignments. */
    static BitSet affected(int[] owners, int[] others) {
        BitSet affected = new BitSet();
        for (int unit = 0; unit < owners.length; unit++) {
            if (owners[unit] != others[unit]) {
                affected.set(owners[unit]);
                affected.set(others[unit]);
            }
        }
        return affected;
    }

    /** Clearly so in one respect, and no worse in the other. */
    boolean isBetterThan(Outlook other) {
        return ((other.busiest > 1 ? MARGIN : MUCH) * waiting < other.waiting
                        || MARGIN * MARGIN * busiest < other.busiest)
                && MAX_BUSY * waiting <= other.waiting
                && busiest <= other.busiest;
    }

    /** Clearly so in one respect. */
    boolean isWorseThan(Outlook other) {
        return waiting > MARGIN * other.waiting || busiest - 1 > MARGIN * (other.busiest - 1);
    }
}
