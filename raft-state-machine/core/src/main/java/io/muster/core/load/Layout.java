package io.muster.core.load;

import io.muster.core.value.load.UnitId;
import java.util.List;

/**
 * A group of any type as assignment by load sees it. Members and units are referred to by their index.
 *
 * @param obstacle why nothing may be moved now, as in {@code the group is frozen}; empty if something may
 * @param awaitsWarmUps whether the obstacle is that moves or new members have yet to take effect
 */
public record Layout(List<Member> members, List<Unit> units, Fit fit, String obstacle, boolean awaitsWarmUps) {
    public static final int NOBODY = -1;

    public Layout {
        members = List.copyOf(members);
        units = List.copyOf(units);
    }

    public Layout(List<Member> members, List<Unit> units, Fit fit, String obstacle) {
        this(members, units, fit, obstacle, false);
    }

    /**
     * @param stableId what names it across a restart, as far as anything does
     * @param takesNew false if it is drained or away
     */
    public record Member(String id, String stableId, boolean takesNew) {}

    /**
     * @param partitions those that it reads
     * @param owner the member that has it in its target, or {@link #NOBODY}
     * @param isRead false while it is paused, on its way to the owner, or restoring
     */
    public record Unit(UnitId id, List<UnitId> partitions, int owner, boolean isRead) {
        public Unit {
            partitions = List.copyOf(partitions);
        }
    }

    /** Which unit may go where. Each answer must be cheap. */
    public interface Fit {
        Fit ANY = (unit, member) -> true;

        boolean allows(int unit, int member);

        /** Whether the unit is better off with some members than with others, as in the zone of a replica. */
        default boolean hasPreference(int unit) {
            return false;
        }

        /** False if a unit comes to prefer any new owner, as a task does after a warm-up. */
        default boolean isPreferenceLasting() {
            return true;
        }

        /** A planned move never takes a unit from a member that it prefers to one that it does not. */
        default boolean prefers(int unit, int member) {
            return false;
        }
    }

    /** Whether a planned move may take the unit from its owner to this member. */
    boolean mayMove(int unit, int member) {
        return members.get(member).takesNew()
                && fit.allows(unit, member)
                && keepsPreference(unit, units.get(unit).owner(), member);
    }

    boolean keepsPreference(int unit, int from, int to) {
        return !fit.prefers(unit, from) || fit.prefers(unit, to);
    }
}
