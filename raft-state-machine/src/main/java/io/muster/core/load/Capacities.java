package io.muster.core.load;

import io.muster.core.load.LoadAdvice.State;
import io.muster.core.load.Measures.OfMember;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/** Concludes what members can handle. Only one with a backlog shows its capacity; of the others, a lower bound is known. */
final class Capacities {
    /** How much more a member must handle than those with a backlog, to prove that they do not all wait for the same thing. */
    private static final double FASTER = 1.15;

    /** Members that keep up where slower ones do not are taken to be 70% busy, until a move shows otherwise. */
    private static final double HEADROOM = 1.4;

    /** How busy the members that a group needs may be. */
    private static final double TARGET_BUSY = 0.8;

    private Capacities() {}

    /** The capacities to plan with, each above 0. Some member must be overloaded. */
    static double[] assumed(List<OfMember> members) {
        double ofBehind = members.stream()
                .filter(OfMember::isMeasuredNow)
                .mapToDouble(OfMember::capacity)
                .max()
                .orElseThrow();
        double proven = members.stream()
                .filter(member -> member.state() == State.KEEPS_UP)
                .mapToDouble(OfMember::handled)
                .max()
                .orElse(0);
        boolean mayBeShared = proven < FASTER * ofBehind;
        double[] measured = members.stream()
                .mapToDouble(OfMember::capacity)
                .filter(capacity -> capacity > 0)
                .toArray();
        double unmeasured = mayBeShared ? ofBehind : Math.max(median(measured), HEADROOM * proven);
        return members.stream()
                .mapToDouble(member -> {
                    double capacity = member.capacity() > 0
                            ? member.capacity()
                            : unmeasured * Math.min(1, member.storedCapacity());
                    return Math.max(member.handled(), mayBeShared ? Math.min(capacity, ofBehind) : capacity);
                })
                .toArray();
    }

    /** The upper one of an even number; 0 of none. */
    static double median(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted.length == 0 ? 0 : sorted[sorted.length / 2];
    }

    /** Packs the weights, heaviest first, each where it fits most tightly. One that fits nowhere gets a member of its own. */
    static int membersNeeded(double[] weights, double capacity) {
        double[] sorted = weights.clone();
        Arrays.sort(sorted);
        TreeMap<Double, Integer> byRoom = new TreeMap<>();
        int members = 0;
        for (int index = sorted.length - 1; index >= 0 && sorted[index] > 0; index--) {
            Double room = byRoom.ceilingKey(sorted[index]);
            if (room == null) {
                members++;
                room = TARGET_BUSY * capacity;
            } else {
                byRoom.computeIfPresent(room, (same, count) -> count == 1 ? null : count - 1);
            }
            byRoom.merge(room - sorted[index], 1, Integer::sum);
        }
        return Math.max(1, members);
    }
}
