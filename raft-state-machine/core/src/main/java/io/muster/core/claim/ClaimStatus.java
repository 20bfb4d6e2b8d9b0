package io.muster.core.claim;

import io.muster.core.message.BrokerOperation;
import io.muster.core.state.ClaimProgress;
import io.muster.core.state.Group;
import io.muster.core.state.LeaderMemory;
import io.muster.core.value.claim.Claim;

/** The state of a group's claim, as operators see it. */
public enum ClaimStatus {
    /** The group has no claim and needs none. */
    NONE,
    HELD,
    /** The claim is being taken, or waits for its turn. */
    WAITING,
    /** The claim is lost, or its last operation failed. */
    IN_TROUBLE;

    /** The status by the log and by what the shard's leader remembers. */
    public static ClaimStatus of(Group group, LeaderMemory memory) {
        ClaimProgress progress = memory.claim();
        boolean held = group.claim() instanceof Claim.Held;
        boolean joining = progress.wanted() == ClaimProgress.Wanted.JOIN
                || progress.operation().filter(BrokerOperation::isFirstJoin).isPresent();
        if (!held && !joining && group.typed().isEmpty()) {
            return NONE;
        }
        if (group.claim() instanceof Claim.Lost || progress.failures().count() > 0) {
            return IN_TROUBLE;
        }
        return held ? HELD : WAITING;
    }
}
