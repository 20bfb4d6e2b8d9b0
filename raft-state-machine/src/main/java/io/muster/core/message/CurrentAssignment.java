package io.muster.core.message;

/** A member's progress towards its target assignment. */
public interface CurrentAssignment extends GroupRecord.OfMember {
    int memberEpoch();

    /** The previous member epoch. A member that missed a response may still use it. */
    int previousMemberEpoch();

    /** Whether the member has something to give up. */
    boolean isRevoking();

    /** The record for a temporary leave: the member keeps its assignment and has no pending revocation. */
    GroupRecord afterTemporaryLeave();
}
