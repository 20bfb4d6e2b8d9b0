package io.muster.core.load;

import io.muster.core.load.LoadAdvice.State;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** All that the planner knows of a group, in the order of the layout. Rates are offsets per sample interval. */
record Measures(Layout layout, List<OfUnit> units, List<OfMember> members) {
    /** The intervals in which a backlog should be worked off. */
    static final double CATCH_UP = 30;

    /**
     * @param rate 0 while nobody works on it
     *
     * @param steadyRate smoothed over minutes
     */
    record OfUnit(double rate, double steadyRate, long backlog, boolean isMovable) {}

    /**
     * @param capacity 0 unless it was measured
     * @param isMeasuredNow whether that was with the backlog that it has now
     * @param isGrowing whether that backlog has grown for minutes
     * @param handled what it has handled lately
     * @param timingError by what share that may be off
     * @param storedCapacity against a typical member, as an earlier leader has found it; 1 if none has
     */
    record OfMember(
            State state,
            double capacity,
            boolean isMeasuredNow,
            boolean isGrowing,
            double handled,
            double timingError,
            double storedCapacity) {
        boolean isOverloaded() {
            return state == State.OVERLOADED;
        }

        /** The least that it can handle while it keeps up. */
        double proven() {
            return state == State.KEEPS_UP ? handled / (1 + timingError) : 0;
        }

        /** Whether a member that has proven this much is faster for certain. This one must be measured. */
        boolean isSlowerThan(double proven) {
            return ceiling() < proven;
        }

        /** The most that its measured capacity can be. */
        double ceiling() {
            return capacity / (1 - timingError);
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
        return sums(owners, OfUnit::rate);
    }

    double[] sums(int[] owners, ToDoubleFunction<OfUnit> rate) {
        double[] rates = new double[members.size()];
        for (int unit = 0; unit < owners.length; unit++) {
            if (owners[unit] != Layout.NOBODY) {
                rates[owners[unit]] += rate.applyAsDouble(units.get(unit));
            }
        }
        return rates;
    }
}
