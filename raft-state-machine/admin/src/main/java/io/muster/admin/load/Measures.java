package io.muster.admin.load;

import io.muster.admin.load.LoadAdvice.State;
import io.muster.core.load.Layout;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** The measurements of a group's units and members, in the layout's order. Times are in sample intervals, and rates in offsets per interval. */
record Measures(Layout layout, List<OfUnit> units, List<OfMember> members) {
    /** The time that members need to show the effect of a change: a minute at the default interval. */
    static final double SETTLING = 6;
    /** A backlog that takes longer than this to work off is an overload: five minutes at the default interval. */
    static final double CATCH_UP = 30;
    /** One measurement counts as clearly above another if it is this many times as large. */
    static final double MARGIN = 1.1;
    /** A member that uses more than this share of its capacity counts as full. */
    static final double MAX_BUSY = 0.95;
    /** How far plans look ahead, and how long a stored capacity is trusted: an hour at the default interval. */
    static final double HORIZON = 360;

    /** @param rate the same as the arrivals, but 0 while the unit is stuck or no member reads it */
    record OfUnit(double arrivals, double rate, double backlog, boolean isMovable) {}

    /**
     * @param capacity the member's pace while it had a backlog, or 0 if it has had none since the group was last at rest
     * @param isMeasuredNow whether the member has a backlog now, and enough commits to show its pace
     * @param isSaturated whether the backlog grows, shrinks or is left from an overload, so that the member works at full speed. A steady backlog may be held
     *     on purpose
     * @param overloadedFor the time since the current backlog first counted as an overload
     * @param handled the member's recent pace
     * @param timingError the share by which that pace may be wrong, because samples see commits late
     * @param storedCapacity the member's capacity relative to a typical member, according to an earlier plan; 1 if no plan has it
     * @param paceByKey the member's pace in each topic or subtopology during its last backlog
     */
    record OfMember(
            State state,
            double capacity,
            boolean isMeasuredNow,
            boolean isSaturated,
            double overloadedFor,
            double handled,
            double timingError,
            double storedCapacity,
            Map<String, Double> paceByKey) {
        OfMember with(State otherState, double otherCapacity, double otherHandled) {
            return new OfMember(
                    otherState,
                    otherCapacity,
                    isMeasuredNow,
                    isSaturated,
                    overloadedFor,
                    otherHandled,
                    timingError,
                    storedCapacity,
                    paceByKey);
        }

        boolean isOverloaded() {
            return state == State.OVERLOADED;
        }

        boolean isBehind() {
            return state == State.BEHIND || isOverloaded();
        }

        boolean keepsUp() {
            return state == State.KEEPS_UP;
        }

        /** Returns a lower bound of the member's capacity: its recent pace less the timing error, or 0 if that pace is unknown. */
        double proven() {
            return isKnown() ? handled / (1 + timingError) : 0;
        }

        /** Whether the member's pace is known well enough to give it more units. */
        boolean isKnown() {
            return keepsUp() || isMeasuredNow;
        }
    }

    int count(Predicate<OfMember> test) {
        return (int) members.stream().filter(test).count();
    }

    /** Returns the median among the matching members (the upper one if their number is even), or 0 if none matches. */
    double median(Predicate<OfMember> among, ToDoubleFunction<OfMember> value) {
        return members.stream()
                .filter(among)
                .mapToDouble(value)
                .sorted()
                .skip(count(among) / 2)
                .findFirst()
                .orElse(0);
    }

    /** Returns the maximum among the matching members, or 0 if none matches. */
    double max(Predicate<OfMember> among, ToDoubleFunction<OfMember> value) {
        return members.stream().filter(among).mapToDouble(value).max().orElse(0);
    }

    IntStream overloaded() {
        return IntStream.range(0, members.size())
                .filter(member -> members.get(member).isOverloaded());
    }

    List<String> memberIds() {
        return layout.members().stream().map(Layout.Member::id).toList();
    }

    int[] owners() {
        return layout.units().stream().mapToInt(Layout.Unit::owner).toArray();
    }

    /** Returns the rate that each member would get if the units had these owners. */
    double[] rates(int[] owners) {
        return sums(owners, OfUnit::rate);
    }

    double[] sums(int[] owners, ToDoubleFunction<OfUnit> value) {
        double[] sums = new double[members.size()];
        for (int unit = 0; unit < owners.length; unit++) {
            if (owners[unit] != Layout.NOBODY) {
                sums[owners[unit]] += value.applyAsDouble(units.get(unit));
            }
        }
        return sums;
    }

    double total(ToDoubleFunction<OfUnit> value) {
        return units.stream().mapToDouble(value).sum();
    }

    /** Returns a copy in the order of the given members, who must have the same stable ids. The copy drops the fit, which may keep a whole group in memory. */
    Measures inOrderOf(List<Layout.Member> order) {
        int[] from = byStableId(layout.members());
        int[] to = byStableId(order);
        int[] places = new int[from.length];
        List<OfMember> ordered = new ArrayList<>(members);
        for (int rank = 0; rank < from.length; rank++) {
            places[from[rank]] = to[rank];
            ordered.set(to[rank], members.get(from[rank]));
        }
        List<Layout.Unit> owned = layout.units().stream()
                .map(unit -> unit.owner() == Layout.NOBODY
                        ? unit
                        : new Layout.Unit(unit.id(), unit.partitions(), places[unit.owner()], unit.isRead()))
                .toList();
        return new Measures(
                new Layout(order, owned, Layout.Fit.ANY, layout.obstacle(), layout.awaitsWarmUps()), units, ordered);
    }

    private static int[] byStableId(List<Layout.Member> members) {
        return IntStream.range(0, members.size())
                .boxed()
                .sorted(Comparator.comparing(index -> members.get(index).stableId()))
                .mapToInt(index -> index)
                .toArray();
    }
}
