package io.muster.core.state;

import java.util.List;

/**
 * What one leadership has seen of members that join a group and leave it soon. Times are the leader's monotonic milliseconds.
 *
 * @param newcomers the latest members to join, oldest first
 * @param shortStayEndedAtMillis when a member last left soon after its join
 * @param flapsUntilMillis until then, the group counts as one whose new members keep leaving
 */
public record Turnover(List<Newcomer> newcomers, long shortStayEndedAtMillis, long flapsUntilMillis, Delay delay) {
    public static final Turnover NONE = new Turnover(List.of(), LeaderMemory.NEVER, LeaderMemory.NEVER, Delay.NONE);

    public Turnover {
        newcomers = List.copyOf(newcomers);
    }

    /**
     * A member that has joined lately.
     *
     * @param groupEpoch the one that its join began
     * @param followsShortStay whether another member had left soon after its join, not long before this one joined
     * @param noticed whether a client that may get short intervals has sent a heartbeat since
     */
    public record Newcomer(
            String memberId, int groupEpoch, long joinedAtMillis, boolean followsShortStay, boolean noticed) {
        public Newcomer asNoticed() {
            return new Newcomer(memberId, groupEpoch, joinedAtMillis, followsShortStay, true);
        }

        /** Whether no target has included it yet. */
        public boolean waitsIn(TypedGroup group) {
            return groupEpoch > group.assignmentEpoch();
        }
    }

    /**
     * How long the next target waits.
     *
     * @param groupEpoch up to this one, only newcomers have joined and left since the last target
     * @param untilMillis {@link LeaderMemory#NEVER} if they have all left, so that nothing needs to wait
     * @param holdsTasks whether one of them was a stream thread that has left its tasks without an owner
     */
    public record Delay(int groupEpoch, long untilMillis, boolean holdsTasks) {
        public static final Delay NONE = new Delay(0, LeaderMemory.NEVER, false);

        /** Whether the group's next target is the delayed one. Any other change ends the delay, because it raises the epoch. */
        public boolean appliesTo(TypedGroup group) {
            return groupEpoch == group.groupEpoch() && groupEpoch > group.assignmentEpoch();
        }
    }

    public Turnover with(List<Newcomer> next, Delay nextDelay) {
        return new Turnover(next, shortStayEndedAtMillis, flapsUntilMillis, nextDelay);
    }
}
