package io.muster.core.value.steering;

import io.muster.core.value.load.UnitId;

/**
 * What Muster has tried for a partition that stalled at one offset (ADR 37).
 *
 * @param memberId the member at which it stalled first
 * @param afterMillis how long it must wait to count as stalled, for a leader that has not seen its rhythm
 * @param atMillis when it reached this stage, in milliseconds since 1970
 * @param text the last step or the result, as in the history; empty if it is over without having helped
 */
public record Repair(
        UnitId partition, long offset, Stage stage, String memberId, long afterMillis, long atMillis, String text) {
    /** The stored format uses these names. */
    public enum Stage {
        /** The partition is paused until its member has given it up. */
        TAKING,
        HANDED_BACK,
        /** The partition is in another member's target, and its member has yet to give it up. */
        MOVING,
        MOVED,
        /** Nothing is left to try at this offset. */
        FAILED,
        /** The offset has changed. The repair is kept only to count towards the group's limit. */
        OVER
    }

    public boolean awaitsRevocation() {
        return stage == Stage.TAKING || stage == Stage.MOVING;
    }

    public String partitionName() {
        return partition.key() + "-" + partition.number();
    }

    public Repair at(Stage next, long nowMillis, String nextText) {
        return new Repair(partition, offset, next, memberId, afterMillis, nowMillis, nextText);
    }
}
