package io.muster.core.load;

import static io.muster.core.load.Measures.CATCH_UP;
import static io.muster.core.load.Measures.MARGIN;
import static io.muster.core.load.Measures.SETTLING;

import io.muster.core.load.Measures.OfMember;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Guesses what members can handle. Only one with a backlog shows its capacity; of the others, a lower bound is known. */
final class Capacities {
    /** How many times their load the others are taken to handle if the overloaded are slow: enough for a second unit beside one. */
    static final double ROOM = 2.3;

    private Capacities() {}

    /** Each above 0; the most careful guess first, which is that the members are alike. Some member must be overloaded. */
    static List<double[]> guesses(Measures measures) {
        double measured = measures.median(member -> member.capacity() > 0, OfMember::capacity);
        double alike = Math.max(measured, measures.max(OfMember::isKnown, OfMember::proven));
        double roomy = Math.max(alike, ROOM * measures.median(OfMember::keepsUp, OfMember::handled));
        List<double[]> guesses = new ArrayList<>();
        guesses.add(assumed(measures, member -> alike * Math.min(1, member.storedCapacity())));
        double handled = measures.median(OfMember::keepsUp, OfMember::handled);
        // Once several members that are not slow have shown their capacity, that says more than a guess.
        if (mayBeSlow(measures) && measures.count(member -> member.capacity() > handled) <= 2) {
            guesses.add(assumed(
                    measures,
                    member -> Math.min(roomy, Math.max(ROOM * member.handled(), roomy * member.storedCapacity()))));
        }
        return guesses;
    }

    /**
     * Whether an overloaded member is slower than one that keeps up, or has been one of few for a while. Otherwise all may be waiting
     * for the same thing, such as a database, and those that keep up have no room either.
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

    /** Whether the next samples will tell a slow member from a slowdown of all. */
    static boolean areUndecided(Measures measures) {
        return areFew(measures) && seemSlow(measures) && !mayBeSlow(measures);
    }

    /** A member that works off a backlog may get more, so its measure counts without its error. */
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
