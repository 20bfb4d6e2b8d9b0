package io.muster.wire;

import io.muster.rpc.proto.Wire;
import io.muster.runtime.port.LeaseGrants;
import io.muster.runtime.port.LeaseRenewals;

/** Translates the renewals and grants of heartbeat leases. */
public final class LeaseCodec {
    private LeaseCodec() {}

    public static Wire.LeaseRenewals encode(LeaseRenewals renewals) {
        Wire.LeaseRenewals.Builder message =
                Wire.LeaseRenewals.newBuilder().setShard(renewals.shard()).setSentAtNanos(renewals.sentAtNanos());
        for (LeaseRenewals.Member member : renewals.members()) {
            message.addMembers(Wire.LeaseRenewals.Member.newBuilder()
                    .setGroupId(member.groupId())
                    .setMemberId(member.memberId())
                    .setConnectionId(member.connectionId())
                    .setEpoch(member.epoch())
                    .setSilentMillis(member.silentMillis())
                    .setRepeats(member.repeats()));
        }
        return message.build();
    }

    public static Wire.LeaseGrants encode(LeaseGrants grants) {
        Wire.LeaseGrants.Builder message = Wire.LeaseGrants.newBuilder().setAskedAtNanos(grants.askedAtNanos());
        for (LeaseGrants.Member member : grants.members()) {
            message.addMembers(Wire.LeaseGrants.Member.newBuilder()
                    .setGroupId(member.groupId())
                    .setMemberId(member.memberId())
                    .setLeaseMillis(member.leaseMillis())
                    .setIntervalMillis(member.intervalMillis()));
        }
        return message.build();
    }

    public static LeaseRenewals decode(Wire.LeaseRenewals message) {
        return new LeaseRenewals(
                message.getShard(),
                message.getSentAtNanos(),
                message.getMembersList().stream()
                        .map(member -> new LeaseRenewals.Member(
                                member.getGroupId(),
                                member.getMemberId(),
                                member.getConnectionId(),
                                member.getEpoch(),
                                member.getSilentMillis(),
                                member.getRepeats()))
                        .toList());
    }

    public static LeaseGrants decode(Wire.LeaseGrants message) {
        return new LeaseGrants(
                message.getAskedAtNanos(),
                message.getMembersList().stream()
                        .map(member -> new LeaseGrants.Member(
                                member.getGroupId(),
                                member.getMemberId(),
                                member.getLeaseMillis(),
                                member.getIntervalMillis()))
                        .toList());
    }
}
