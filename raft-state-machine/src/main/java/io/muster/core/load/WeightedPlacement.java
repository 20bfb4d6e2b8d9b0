package io.muster.core.load;

import static io.muster.core.load.Layout.NOBODY;

import io.muster.core.value.load.LoadMove;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.UnitId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Computes the owners of a group that is assigned by load. Units stay where they are, except for the plan's moves. Those without an owner
 * go to the least busy members, and a member without units takes its share from the busiest. Costs O(members * units) at most.
 */
public final class WeightedPlacement {
    /** Idle units are spread too, because they may wake up. */
    private static final double MIN_WEIGHT = 0.1;

    /** How far above the average a member may be filled for a unit that prefers it. */
    private static final double PREFERENCE_BAND = 1.15;

    /** A new member that stays below this share of the average also takes units that prefer their owner. */
    private static final double MIN_SHARE = 0.7;

    /** Sums of equal weights differ in their last bits. */
    private static final double EPSILON = 1e-9;

    private final Layout layout;
    private final Bins bins;

    /** How busy all members would be if the load could be divided freely. */
    private final double level;

    private WeightedPlacement(Layout layout, LoadPlan plan) {
        this.layout = layout;
        double[] weights = layout.units().stream()
                .mapToDouble(unit -> Math.max(MIN_WEIGHT, plan.weights().weightOf(unit.id())))
                .toArray();
        double[] capacities = layout.members().stream()
                .mapToDouble(member -> plan.weights().capacityOf(member.stableId()))
                .toArray();
        bins = new Bins(weights, capacities, keptOwners(plan));
        level = IntStream.range(0, weights.length)
                        .mapToDouble(unit -> weights[unit])
                        .sum()
                / takers().mapToDouble(member -> capacities[member]).sum();
    }

    /** The index of each unit's owner; {@link Layout#NOBODY} only if no member may take it. */
    public static int[] owners(Layout layout, LoadPlan plan) {
        return new WeightedPlacement(layout, plan).place();
    }

    private IntStream takers() {
        return IntStream.range(0, layout.members().size())
                .filter(member -> layout.members().get(member).takesNew());
    }

    private boolean mayTake(int unit, int member) {
        return layout.members().get(member).takesNew() && layout.fit().allows(unit, member);
    }

    private int[] keptOwners(LoadPlan plan) {
        Map<UnitId, LoadMove> moves = new HashMap<>();
        plan.moves().forEach(move -> moves.put(move.unit(), move));
        Map<String, Integer> takers = new HashMap<>();
        takers().forEach(member -> takers.put(layout.members().get(member).id(), member));
        int[] owners = new int[layout.units().size()];
        for (int unit = 0; unit < owners.length; unit++) {
            int owner = layout.units().get(unit).owner();
            owners[unit] = owner != NOBODY && layout.fit().allows(unit, owner) ? owner : NOBODY;
            LoadMove move = moves.get(layout.units().get(unit).id());
            Integer to = move == null ? null : takers.get(move.to());
            if (move != null
                    && to != null
                    && (owner == NOBODY || layout.members().get(owner).id().equals(move.from()))
                    && layout.fit().allows(unit, to)) {
                owners[unit] = to;
            }
        }
        return owners;
    }

    private int[] place() {
        boolean[] hadUnits = new boolean[layout.members().size()];
        layout.units().stream().filter(unit -> unit.owner() != NOBODY).forEach(unit -> hadUnits[unit.owner()] = true);
        List<Integer> newcomers = takers().filter(
                        member -> !hadUnits[member] && bins.unitsOf(member).isEmpty())
                .boxed()
                .toList();
        IntStream.range(0, bins.owners.length)
                .filter(unit -> bins.owners[unit] == NOBODY)
                .boxed()
                .sorted(Comparator.comparingDouble(unit -> -bins.weights[unit]))
                .forEachOrdered(this::adopt);
        newcomers.forEach(member -> fill(member, true));
        newcomers.stream()
                .filter(member -> bins.busy(member) < MIN_SHARE * level)
                .forEachOrdered(member -> fill(member, false));
        return bins.owners;
    }

    private void adopt(int unit) {
        int best = NOBODY;
        int preferred = NOBODY;
        for (int member : bins.byBusy) {
            boolean seeksPreferred =
                    preferred == NOBODY && layout.fit().hasPreference(unit) && bins.busy(member) < PREFERENCE_BAND * level;
            if (best != NOBODY && !seeksPreferred && (bins.capacities[best] >= 1 || bins.busy(member) >= bins.busyWith(best, unit))) {
                break;
            }
            if (mayTake(unit, member)) {
                best = best == NOBODY || bins.busyWith(member, unit) < bins.busyWith(best, unit) ? member : best;
                if (preferred == NOBODY
                        && layout.fit().prefers(unit, member)
                        && bins.busyWith(member, unit)
                                <= Math.max(PREFERENCE_BAND * level, bins.busyWith(best, unit)) + EPSILON) {
                    preferred = member;
                }
            }
        }
        if (best != NOBODY) {
            bins.move(unit, preferred == NOBODY ? best : preferred);
        }
    }

    private void fill(int newcomer, boolean keepsPreferences) {
        Integer donor = bins.byBusy.last();
        while (donor != null && bins.busy(donor) > level + EPSILON && bins.busy(newcomer) < level - EPSILON) {
            int unit = donor.intValue() == newcomer ? NOBODY : bestToTake(donor, newcomer, keepsPreferences);
            Integer next = bins.byBusy.lower(donor);
            if (unit == NOBODY) {
                donor = next;
            } else {
                bins.move(unit, newcomer);
                donor = next != null && bins.busy(next) > bins.busy(donor) ? next : donor;
            }
        }
    }

    /** The heaviest unit that leaves neither member on the other side of the average; failing that, the lightest that evens them out. */
    private int bestToTake(int donor, int newcomer, boolean keepsPreferences) {
        int lightest = NOBODY;
        for (int unit : bins.unitsOf(donor)) {
            if (bins.busyWith(newcomer, unit) < bins.busy(donor) - EPSILON
                    && layout.fit().allows(unit, newcomer)
                    && (!keepsPreferences || layout.keepsPreference(unit, donor, newcomer))) {
                if (bins.busyWith(newcomer, unit) <= level + EPSILON
                        && bins.busyWithout(donor, unit) >= level - EPSILON) {
                    return unit;
                }
                lightest = unit;
            }
        }
        return lightest;
    }
}
