package io.muster.core.load;

import io.muster.core.load.LoadAdvice.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** All that is known of a group, in the order of the layout. Times are in sample intervals, and rates in offsets per interval. */
record Measures(Layout layout, List<OfUnit> units, List<OfMember> members) {
    /** The time in which members show the effect of a change: a minute at the default interval. */
    static final double SETTLING = 6;
    /** A backlog that takes longer to work off is an overload. */
    static final double CATCH_UP = 30;
    /** One measure is clearly above another if it is this many times as large. */
    static final double MARGIN = 1.1;
    /** A member that is busier has no room. */
    static final double MAX_BUSY = 0.95;
    /** How far plans look ahead, and how long a stored capacity is trusted: an hour at the default interval. */
    static final double HORIZON = 360;

    /** @param rate the arrivals, but 0 while nobody works on it */
    record OfUnit(double arrivals, double rate, double backlog, boolean isMovable) {}

    /**
     * @param capacity what it handled with a backlog since the group was last at rest; 0 if it has had none
     * @param isMeasuredNow whether that is the backlog that it has now
     * @param isSaturated whether that backlog grows or shrinks. One that is level may be held on purpose
     * @param overloadedFor the time since it was first overloaded with that backlog
     * @param handled what it has handled lately
     * @param timingError by what share that may be off
     * @param storedCapacity against a typical member, as an earlier plan has it; 1 if none does
     * @param paceByKey what it handled of each topic or subtopology with its last backlog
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

        /** The least that it can handle. */
        double proven() {
            return isKnown() ? handled / (1 + timingError) : 0;
        }

        /** Whether enough is known of it to give it more. */
        boolean isKnown() {
            return keepsUp() || isMeasuredNow;
        }
    }

    int count(Predicate<OfMember> test) {
        return (int) members.stream().filter(test).count();
    }

    /** The upper one of an even number; 0 of none. */
    double median(Predicate<OfMember> among, ToDoubleFunction<OfMember> value) {
        return members.stream()
                .filter(among)
                .mapToDouble(value)
                .sorted()
                .skip(count(among) / 2)
                .findFirst()
                .orElse(0);
    }

    /** 0 of none. */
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

    /** Each member's rate with these owners. */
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

    /** The same in the order of these members, which have the same stable ids. It drops the fit, which may hold a whole group. */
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
