package io.muster.core.load;

import io.muster.core.load.LoadAdvice.State;
import java.util.List;

/** All that the planner knows of a group, in the order of the layout. Rates are offsets per sample interval. */
record Measures(Layout layout, List<OfUnit> units, List<OfMember> members) {
    /** The intervals in which a backlog should be worked off. */
    static final double CATCH_UP = 30;

    /**
     * @param rate 0 while nobody works on it
     * @param isResting whether it has moved lately
     */
    record OfUnit(double rate, long backlog, boolean isMovable, boolean isResting) {}

    /**
     * @param capacity 0 unless it was measured recently
     * @param isMeasuredNow whether that was with the backlog that it has now
     * @param handled what it has handled lately
     * @param storedCapacity against a typical member, as an earlier leader has found it; 1 if none has
     */
    record OfMember(State state, double capacity, boolean isMeasuredNow, double handled, double storedCapacity) {
        boolean isOverloaded() {
            return state == State.OVERLOADED;
        }

        /** Whether enough is known of it to give it more. */
        boolean isKnown() {
            return state == State.KEEPS_UP || (state != State.UNKNOWN && isMeasuredNow);
        }
    }

    int[] owners() {
        return layout.units().stream().mapToInt(Layout.Unit::owner).toArray();
    }

    /** Each member's rate with these owners. */
    double[] rates(int[] owners) {
        double[] rates = new double[members.size()];
        for (int unit = 0; unit < owners.length; unit++) {
            if (owners[unit] != Layout.NOBODY) {
                rates[owners[unit]] += units.get(unit).rate();
            }
        }
        return rates;
    }
}
