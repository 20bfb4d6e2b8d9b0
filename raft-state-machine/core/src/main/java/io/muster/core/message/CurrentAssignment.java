package io.muster.core.message;

/** A member's progress towards its target assignment. */
public interface CurrentAssignment extends GroupRecord.OfMember {
    int memberEpoch();

    /** The previous member epoch. A member that missed a response may still use it. */
    int previousMemberEpoch();

    /** Whether the member has something to give up. */
    boolean isRevoking();

    /** Whether the member has nothing, neither to use nor to give up. */
    boolean isEmpty();

    /** The partitions or tasks that the member may use. */
    Object assigned();

    /** Whether the member has exactly this target, and nothing to give up. */
    default boolean hasReached(Object target) {
        return !isRevoking() && assigned().equals(target);
    }

    /** The record for a temporary leave: the member keeps its assignment and has no pending revocation. */
    GroupRecord afterTemporaryLeave();
}
