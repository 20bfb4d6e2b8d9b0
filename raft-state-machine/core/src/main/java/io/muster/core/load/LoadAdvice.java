package io.muster.core.load;

import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.UnitId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/**
 * What a group's load calls for. Rates are offsets per second.
 *
 * @param members in the layout's order
 * @param plan the measured weights, which are empty while the group is being measured, and the moves of {@link Verdict#MOVE} or
 *     {@link Verdict#UNDO}
 * @param culprit the unit of {@link Verdict#STUCK} or {@link Verdict#TOO_HOT}. With {@link Verdict#DID_NOT_HELP}, one that no move made faster
 * @param membersNeeded the size that an autoscaler should give the group
 * @param isCapacityKnown if not, {@code membersNeeded} is the present size, or a smaller one to try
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

    /** What the planner concludes. */
    public enum Verdict {
        /** There are too few samples or commits, as after a change of leader or a move. */
        MEASURING,
        KEEPS_UP,
        /** There is a backlog, but it has not been seen to keep growing or to take long. */
        CATCHES_UP,
        /** Moves would help. They must wait while the layout has an obstacle. */
        MOVE,
        /** Earlier moves made it worse, and should be taken back. */
        UNDO,
        /** A partition makes no progress at all. */
        STUCK,
        /** One unit alone is more than any member can handle. */
        TOO_HOT,
        /** No member has room, or all are equally slow. */
        BUSY,
        /** No move that is allowed gains 10%: zones or subscriptions forbid it, or the units are too large or have no committed offset. */
        NO_GAIN,
        /** Earlier moves did not help, so the planner holds still until the load or the members change. */
        DID_NOT_HELP,
        /** Added members did not raise the throughput, so moves would not either. */
        CAPPED
    }

    /** How a member keeps up. */
    public enum State {
        /** It has not committed recently, or not often enough since its assignment changed. */
        UNKNOWN,
        KEEPS_UP,
        /** It had a backlog at its last commit. */
        BEHIND,
        /** Its backlog grows, or takes more than five minutes to work off. */
        OVERLOADED,
        /** One of its partitions makes no progress at all. */
        STUCK
    }

    /**
     * @param rate what arrives in its partitions
     * @param rateAfter what would after the plan's moves
     * @param capacity what it handled while it had a backlog; empty if it has had none
     * @param handled what it has handled lately, which its capacity is at least
     * @param backlog the offsets that waited at its last commit, for certain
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
