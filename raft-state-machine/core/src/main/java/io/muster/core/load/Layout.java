package io.muster.core.load;

import io.muster.core.value.load.UnitId;
import java.util.List;

/**
 * A group of any type as assignment by load sees it. Members and units are referred to by their index.
 *
 * @param obstacle why no unit may move now, such as {@code the group is frozen}; empty if moves are allowed
 * @param awaitsWarmUps whether the obstacle is that earlier moves or new members have yet to take effect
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
     * @param stableId an id that survives a restart of the member, as far as the member has one
     * @param takesNew whether the member may be given more units; false if it is drained or away
     */
    public record Member(String id, String stableId, boolean takesNew) {}

    /**
     * @param partitions the partitions that the unit reads
     * @param owner the member whose target assignment has the unit, or {@link #NOBODY}
     * @param isRead false while the unit is paused, is being handed over to its owner, or is restoring its state
     */
    public record Unit(UnitId id, List<UnitId> partitions, int owner, boolean isRead) {
        public Unit {
            partitions = List.copyOf(partitions);
        }
    }

    /** Says which members may take a unit, and which ones the unit prefers. The methods are called in inner loops, so they must be cheap. */
    public interface Fit {
        Fit ANY = (unit, member) -> true;

        boolean allows(int unit, int member);

        /** Whether some members suit the unit better than others, such as those in the zone of a replica. */
        default boolean hasPreference(int unit) {
            return false;
        }

        /** Whether preferences are fixed. They are not if a unit comes to prefer any new owner, as a task does after a warm-up. */
        default boolean isPreferenceLasting() {
            return true;
        }

        /** Whether the unit prefers this member. A planned move never takes a unit from a preferred member to one that is not preferred. */
        default boolean prefers(int unit, int member) {
            return false;
        }
    }

    /** Whether a planned move may take the unit from its owner to this member. */
    public boolean mayMove(int unit, int member) {
        return members.get(member).takesNew()
                && fit.allows(unit, member)
                && keepsPreference(unit, units.get(unit).owner(), member);
    }

    boolean keepsPreference(int unit, int from, int to) {
        return !fit.prefers(unit, from) || fit.prefers(unit, to);
    }
}
