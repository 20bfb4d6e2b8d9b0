package io.muster.admin.load;

import static io.muster.admin.load.Measures.CATCH_UP;
import static io.muster.admin.load.Measures.MARGIN;
import static io.muster.admin.load.Measures.MAX_BUSY;
import static io.muster.core.load.Layout.NOBODY;

import io.muster.admin.load.Measures.OfUnit;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Counts the members that a group's units need, assuming that all members have the same capacity. */
final class Packing {
    private Packing() {}

    /** Returns how many members keep the average load at or below the target, without overfilling any one member. */
    static int atTarget(Measures measures, double capacity, double targetBusy) {
        return Math.max(
                loosely(measures, OfUnit::arrivals, targetBusy * capacity),
                tightly(measures, Math.max(MAX_BUSY, targetBusy) * capacity));
    }

    /** Returns how many members are needed if units could be divided freely. No unit counts for more than one member. */
    static int loosely(Measures measures, ToDoubleFunction<OfUnit> weight, double capacity) {
        return (int) Math.ceil(measures.total(unit -> Math.min(1, weight.applyAsDouble(unit) / capacity)));
    }

    /** Returns how many members a best-fit packing needs, heaviest unit first. A unit that fits nowhere gets a new member. */
    static int tightly(Measures measures, double capacity) {
        double[] sorted =
                measures.units().stream().mapToDouble(OfUnit::arrivals).sorted().toArray();
        TreeMap<Double, Integer> byRoom = new TreeMap<>();
        int members = 0;
        for (int index = sorted.length - 1; index >= 0 && sorted[index] > 0; index--) {
            Double room = byRoom.ceilingKey(sorted[index]);
            if (room == null) {
                members++;
                room = capacity;
            } else {
                byRoom.computeIfPresent(room, (same, count) -> count == 1 ? null : count - 1);
            }
            byRoom.merge(room - sorted[index], 1, Integer::sum);
        }
        return members;
    }

    /**
     * Whether some overloaded member has its load spread over several units. If one unit makes up nearly all the load, more members do not help.
     *
     * @param onlyBehind whether to ignore the units that keep up, because moves are about to show whether they matter
     */
    static boolean canBeSplit(Measures measures, boolean onlyBehind) {
        int[] owners = measures.owners();
        ToDoubleFunction<OfUnit> weight =
                unit -> onlyBehind && unit.backlog() == 0 ? 0 : unit.rate() + unit.backlog() / CATCH_UP;
        double[] loads = measures.sums(owners, weight);
        Set<Integer> single = IntStream.range(0, owners.length)
                .filter(unit -> owners[unit] != NOBODY
                        && MARGIN * weight.applyAsDouble(measures.units().get(unit)) > loads[owners[unit]])
                .mapToObj(unit -> owners[unit])
                .collect(Collectors.toSet());
        return measures.overloaded().anyMatch(member -> !single.contains(member));
    }
}
