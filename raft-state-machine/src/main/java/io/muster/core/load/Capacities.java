package io.muster.core.load;

import io.muster.core.load.LoadAdvice.State;
import io.muster.core.load.Measures.OfMember;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Concludes what members can handle. Only one with a backlog shows its capacity; of the others, a lower bound is known. */
final class Capacities {
    /** How far above the mean a member's rate must be, lately and over minutes, to explain that it is overloaded. */
    private static final double UNEVEN = 1.2;

    private static final double STEADILY_UNEVEN = 1.15;

    /**
     * How busy members that keep up beside slower ones are taken to be, until a move shows otherwise. With few units per member, only the
     * later guesses leave room for one more.
     */
    private static final List<Double> GUESSED_BUSY = List.of(0.7, 0.58, 0.43);

    /** How busy the members that a group needs may be. */
    private static final double TARGET_BUSY = 0.8;

    private static final double FASTER = 1.1;

    private Capacities() {}

    /**
     * Whether an overloaded member gets more than the others, or is slower than one of them. Otherwise all may be waiting for the same
     * thing, such as a database, and those that keep up have no room either.
     */
    static boolean differ(Measures measures) {
        double proven =
                measures.members().stream().mapToDouble(OfMember::proven).max().orElse(0);
        double[] rates = measures.rates(measures.owners());
        double[] steady = measures.sums(measures.owners(), Measures.OfUnit::steadyRate);
        double mean = Arrays.stream(rates).average().orElse(0);
        double steadyMean = Arrays.stream(steady).average().orElse(0);
        return isWorthATry(measures.members())
                || IntStream.range(0, rates.length)
                        .filter(member -> measures.members().get(member).isOverloaded())
                        .anyMatch(member -> measures.members().get(member).isSlowerThan(proven)
                                || (rates[member] >= UNEVEN * mean && steady[member] >= STEADILY_UNEVEN * steadyMean));
    }

    /**
     * Whether a backlog has grown for minutes, and a slowdown of all members is unlikely: only a few feel it, or another handles more,
     * if not for certain. That is worth a try.
     */
    private static boolean isWorthATry(List<OfMember> members) {
        long others = members.stream()
                .filter(member -> member.state() != State.KEEPS_UP)
                .count();
        double handled = members.stream()
                .filter(member -> member.state() == State.KEEPS_UP)
                .mapToDouble(OfMember::handled)
                .max()
                .orElse(0);
        return members.stream()
                .filter(OfMember::isGrowing)
                .anyMatch(member -> others <= Math.max(1, members.size() / 4) || FASTER * member.capacity() < handled);
    }

    /** The capacities to plan with, each above 0; the most careful guess first. Some member must be overloaded. */
    static List<double[]> guesses(List<OfMember> members) {
        double proven = members.stream().mapToDouble(OfMember::proven).max().orElse(0);
        boolean onlySlowAreMeasured = members.stream()
                .filter(member -> member.capacity() > 0)
                .allMatch(member -> member.isSlowerThan(proven));
        return GUESSED_BUSY.stream()
                .limit(onlySlowAreMeasured ? GUESSED_BUSY.size() : 1)
                .map(busy -> assumed(members, proven, busy))
                .toList();
    }

    private static double[] assumed(List<OfMember> members, double proven, double guessedBusy) {
        List<OfMember> behind = members.stream().filter(OfMember::isMeasuredNow).toList();
        double ofBehind = behind.stream().mapToDouble(OfMember::capacity).max().orElseThrow();
        // A first measure rests on three commits. An earlier one that lies within its error is no sign of a slowdown.
        double ceiling = behind.stream().mapToDouble(OfMember::ceiling).max().orElseThrow();
        // What has slowed those with a backlog may have slowed the others too, whatever was measured earlier.
        boolean mayBeShared = !isWorthATry(members) && !behind.stream().allMatch(member -> member.isSlowerThan(proven));
        double handled = median(members.stream()
                .filter(member -> member.state() == State.KEEPS_UP)
                .mapToDouble(OfMember::handled)
                .toArray());
        double[] measured = members.stream()
                .mapToDouble(OfMember::capacity)
                .filter(capacity -> capacity > 0)
                .toArray();
        double unmeasured =
                mayBeShared ? Math.max(median(measured), ofBehind) : Math.max(median(measured), handled / guessedBusy);
        return members.stream()
                .mapToDouble(member -> {
                    double capacity = member.capacity() > 0
                            ? member.capacity()
                            : unmeasured * Math.min(1, member.storedCapacity());
                    return Math.max(member.handled(), mayBeShared ? Math.min(capacity, ceiling) : capacity);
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
