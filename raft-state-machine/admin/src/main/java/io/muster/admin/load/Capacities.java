package io.muster.admin.load;

import static io.muster.admin.load.Measures.CATCH_UP;
import static io.muster.admin.load.Measures.MARGIN;
import static io.muster.admin.load.Measures.SETTLING;

import io.muster.admin.load.Measures.OfMember;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Guesses the members' capacities. Only a member with a backlog shows its capacity; for the others, only a lower bound is known. */
final class Capacities {
    /** If the overloaded members are slow, the others are assumed to handle this many times their load, which lets a member with one unit take a second. */
    static final double ROOM = 2.3;

    private Capacities() {}

    /**
     * Returns one or two guesses, each with a capacity above 0 for every member. The first guess is cautious, and assumes that the members are alike. The
     * second assumes that the overloaded members are slower than the rest. Some member must be overloaded.
     */
    static List<double[]> guesses(Measures measures) {
        double measured = measures.median(member -> member.capacity() > 0, OfMember::capacity);
        double alike = Math.max(measured, measures.max(OfMember::isKnown, OfMember::proven));
        double roomy = Math.max(alike, ROOM * measures.median(OfMember::keepsUp, OfMember::handled));
        List<double[]> guesses = new ArrayList<>();
        guesses.add(assumed(measures, member -> alike * Math.min(1, member.storedCapacity())));
        double handled = measures.median(OfMember::keepsUp, OfMember::handled);
        // The optimistic guess is dropped once more than two members that are not slow have a measured capacity.
        if (mayBeSlow(measures) && measures.count(member -> member.capacity() > handled) <= 2) {
            guesses.add(assumed(
                    measures,
                    member -> Math.min(roomy, Math.max(ROOM * member.handled(), roomy * member.storedCapacity()))));
        }
        return guesses;
    }

    /**
     * Whether an overloaded member is measurably slower than one that keeps up, or the overload has lasted long enough to assume so. Otherwise all members may
     * be waiting for the same resource, such as a database, and those that keep up have no spare capacity either.
     */
    private static boolean mayBeSlow(Measures measures) {
        double proven = measures.max(OfMember::keepsUp, OfMember::proven);
        double lasted = measures.max(OfMember::isOverloaded, OfMember::overloadedFor);
        return measures.count(member ->
                                member.isOverloaded() && member.capacity() < proven * (1 - member.timingError() / 2))
                        > 0
                || lasted > (areFew(measures) && seemSlow(measures) ? SETTLING / 2 : 2 * CATCH_UP);
    }

    static boolean areFew(Measures measures) {
        return 2 * measures.count(OfMember::keepsUp) >= measures.members().size();
    }

    static boolean seemSlow(Measures measures) {
        double handled = measures.max(OfMember::keepsUp, OfMember::handled);
        return measures.count(member -> member.isOverloaded() && member.capacity() < MARGIN * handled) > 0;
    }

    /** Whether planning should wait, because further samples will show whether a few members are slow or the whole group has slowed down. */
    static boolean areUndecided(Measures measures) {
        return areFew(measures) && seemSlow(measures) && !mayBeSlow(measures);
    }

    /** Prefers measured capacities to the guess. A member that is catching up may be given more units, so its timing error is deducted. */
    private static double[] assumed(Measures measures, ToDoubleFunction<OfMember> guess) {
        return measures.members().stream()
                .mapToDouble(member -> member.isMeasuredNow() && !member.isOverloaded() && member.capacity() > 0
                        ? member.proven()
                        : Math.max(
                                member.handled(),
                                member.capacity() > 0 ? member.capacity() : guess.applyAsDouble(member)))
                .toArray();
    }
}
