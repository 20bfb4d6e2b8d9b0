package io.muster.runtime.port;

import java.util.List;

/**
 * Answers {@link LeaseRenewals}.
 *
 * @param askedAtNanos when those were sent. The leases count from then, so no delay prolongs them
 */
public record LeaseGrants(long askedAtNanos, List<Member> members) {
    public LeaseGrants {
        members = List.copyOf(members);
    }

    /**
     * @param leaseMillis 0 if its next heartbeat must go to the leader
     * @param intervalMillis the heartbeat interval that the responses name
     */
    public record Member(String groupId, String memberId, int leaseMillis, int intervalMillis) {}
}
