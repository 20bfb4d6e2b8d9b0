package io.muster.admin.load;

import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.UnitId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/**
 * The moves and the size that are recommended for a group, with the measurements behind them. Rates are in offsets per second.
 *
 * @param members the load of each member, in the layout's order
 * @param plan the measured weights, which are empty while the group is being measured, and the moves of {@link Verdict#MOVE} or
 *     {@link Verdict#UNDO}
 * @param culprit the unit that causes {@link Verdict#STUCK} or {@link Verdict#TOO_HOT}; with {@link Verdict#DID_NOT_HELP}, a unit that no move made faster
 * @param membersNeeded the size that an autoscaler should give the group
 * @param isCapacityKnown whether {@code membersNeeded} rests on a measured capacity; if not, it is the current size or a smaller one to try
 */
public record LoadAdvice(
        Verdict verdict,
        List<MemberLoad> members,
        LoadPlan plan,
        Optional<UnitId> culprit,
        OptionalInt membersNeeded,
        boolean isCapacityKnown) {
    public LoadAdvice {
        members = List.copyOf(members);
    }

    /** The planner's conclusion about the whole group. */
    public enum Verdict {
        /** There are too few samples or commits, as after a change of leader or a move. */
        MEASURING,
        KEEPS_UP,
        /** A member has a backlog, but nothing shows yet that the backlog keeps growing or will take long to work off. */
        CATCHES_UP,
        /** Moves would help. They are not made while the layout has an obstacle. */
        MOVE,
        /** Earlier moves made the overload worse, and should be undone. */
        UNDO,
        /** A partition makes no progress at all. */
        STUCK,
        /** A single unit gets more traffic than any member can handle. */
        TOO_HOT,
        /** No member has spare capacity, or all members are behind. */
        BUSY,
        /** No allowed move gains 10%, because zones or subscriptions forbid the useful ones, or the units are too large or have no committed offset. */
        NO_GAIN,
        /** Earlier moves did not help, so the planner tries no more until the overload ends, or the load or the members change. */
        DID_NOT_HELP,
        /** Added members did not raise the throughput, so moves would not either. */
        CAPPED
    }

    /** How well a member keeps up with its traffic. */
    public enum State {
        /** The member has not committed recently, or not often enough since its assignment changed. */
        UNKNOWN,
        KEEPS_UP,
        /** The member had a backlog at its last commit. */
        BEHIND,
        /** The member's backlog grows, or would take longer than {@link Measures#CATCH_UP} to work off: five minutes at the default interval. */
        OVERLOADED,
        /** One of the member's partitions makes no progress at all. */
        STUCK
    }

    /**
     * @param rate the traffic that arrives in the member's partitions
     * @param rateAfter the traffic that would arrive in them after the plan's moves
     * @param capacity the member's pace while it had a backlog; empty if no recent backlog has shown it
     * @param handled the member's recent pace, which is a lower bound of its capacity
     * @param backlog the offsets that were certainly waiting at the member's last commit
     */
    public record MemberLoad(
            String memberId,
            State state,
            double rate,
            double rateAfter,
            OptionalDouble capacity,
            double handled,
            long backlog) {}
}
