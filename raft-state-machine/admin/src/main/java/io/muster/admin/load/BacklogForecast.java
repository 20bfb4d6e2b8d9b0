package io.muster.admin.load;

import static io.muster.admin.load.Measures.MARGIN;
import static io.muster.admin.load.Measures.MAX_BUSY;

import io.muster.admin.load.Measures.OfUnit;
import java.util.BitSet;

/**
 * A forecast for some members under one assignment, assuming that rates and capacities stay as they are.
 *
 * @param waiting the total time that the members' records will wait, up to {@link Measures#HORIZON}
 * @param busiest the highest ratio of traffic to capacity among the members, but at least 1
 */
record BacklogForecast(double waiting, double busiest) {
    /** If the backlog would also drain without moves, they must cut the waiting time by this factor. */
    static final double MUCH = 1.5;

    static BacklogForecast of(Measures measures, double[] capacities, int[] owners, BitSet members) {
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
        return new BacklogForecast(waiting, busiest);
    }

    /** Returns the members whose units differ between two assignments. */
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

    /** Whether the waiting time or the busiest member's load is clearly lower than in the other forecast, and neither is noticeably higher. */
    boolean isBetterThan(BacklogForecast other) {
        return ((other.busiest > 1 ? MARGIN : MUCH) * waiting < other.waiting
                        || MARGIN * MARGIN * busiest < other.busiest)
                && MAX_BUSY * waiting <= other.waiting
                && busiest <= other.busiest;
    }

    /** Whether the waiting time, or the busiest member's load beyond its capacity, is more than 10% higher than in the other forecast. */
    boolean isWorseThan(BacklogForecast other) {
        return waiting > MARGIN * other.waiting || busiest - 1 > MARGIN * (other.busiest - 1);
    }
}
