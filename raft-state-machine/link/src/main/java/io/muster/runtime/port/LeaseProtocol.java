package io.muster.runtime.port;

import io.muster.rpc.proto.Wire;

/**
 * What a gateway and a shard's leader agree on about the leases of heartbeats (ADR 6).
 *
 * <p>With {@link Wire.LeaseRenewals}, a gateway reports its members' last heartbeats, and asks to answer the next ones itself. It gives
 * each member's epoch, the time since its last keep-alive, and how many of them the gateway has answered since its last report. A report
 * may be lost, late or repeated.
 *
 * <p>The leader answers with {@link Wire.LeaseGrants}, which returns the time of sending on the gateway's clock. The leases count from
 * then, so no delay prolongs them. A grant names the heartbeat interval for the responses. A lease of 0 ms sends the member's next
 * heartbeat to the leader.
 */
public final class LeaseProtocol {
    /** How often a gateway reports. */
    public static final int RENEWAL_PERIOD_MILLIS = 1_000;

    private LeaseProtocol() {}

    /** A classic member's commit renews its session too, and asks for no lease. */
    public static Wire.LeaseRenewals.Member renewalByCommit(String groupId, String memberId, int silentMillis) {
        return Wire.LeaseRenewals.Member.newBuilder()
                .setGroupId(groupId)
                .setMemberId(memberId)
                .setEpoch(-1)
                .setSilentMillis(silentMillis)
                .build();
    }

    public static boolean isByCommit(Wire.LeaseRenewals.Member renewal) {
        return renewal.getConnectionId().isEmpty();
    }
}
