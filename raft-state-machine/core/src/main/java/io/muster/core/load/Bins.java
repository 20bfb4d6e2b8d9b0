package io.muster.core.load;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** A mutable assignment of weighted units to members with capacities. Units and members are indexes into a {@link Layout}. */
public final class Bins {
    public final double[] weights;
    public final double[] capacities;
    public final int[] owners;

    /** The members, ordered from the least busy to the busiest. */
    public final NavigableSet<Integer> byBusy;

    private final double[] loads;
    private final List<NavigableSet<Integer>> units = new ArrayList<>();

    /** @param capacities the capacity of each member, which must be above 0 */
    public Bins(double[] weights, double[] capacities, int[] owners) {
        this.weights = weights;
        this.capacities = capacities;
        this.owners = owners.clone();
        loads = new double[capacities.length];
        Comparator<Integer> heaviestFirst =
                Comparator.comparingDouble((Integer unit) -> -weights[unit]).thenComparingInt(unit -> unit);
        for (int member = 0; member < capacities.length; member++) {
            units.add(new TreeSet<>(heaviestFirst));
        }
        for (int unit = 0; unit < owners.length; unit++) {
            if (owners[unit] != Layout.NOBODY) {
                units.get(owners[unit]).add(unit);
                loads[owners[unit]] += weights[unit];
            }
        }
        byBusy = new TreeSet<>(Comparator.comparingDouble((Integer member) -> loads[member] / capacities[member])
                .thenComparingInt(member -> member));
        for (int member = 0; member < capacities.length; member++) {
            byBusy.add(member);
        }
    }

    /** Returns the member's load as a share of its capacity. */
    public double busy(int member) {
        return loads[member] / capacities[member];
    }

    public double busyWith(int member, int unit) {
        return (loads[member] + weights[unit]) / capacities[member];
    }

    public double busyWithout(int member, int unit) {
        return (loads[member] - weights[unit]) / capacities[member];
    }

    /** Returns the member's units, heaviest first. */
    public NavigableSet<Integer> unitsOf(int member) {
        return units.get(member);
    }

    public void move(int unit, int to) {
        int from = owners[unit];
        if (from != Layout.NOBODY) {
            units.get(from).remove(unit);
            add(from, -weights[unit]);
        }
        owners[unit] = to;
        units.get(to).add(unit);
        add(to, weights[unit]);
    }

    private void add(int member, double weight) {
        byBusy.remove(member);
        loads[member] += weight;
        byBusy.add(member);
    }
}
