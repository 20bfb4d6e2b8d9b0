package io.muster.cluster.simulation;

import io.muster.cluster.simulation.checks.Checks;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.rpc.proto.Wire;
import java.util.Set;
import java.util.function.Consumer;

/** Loses, delays and repeats the frames about leases, and rewrites them where a {@link Safeguard} is missing. */
public final class LeaseFaults {
    enum Frame {
        RECALL,
        RENEWAL,
        GRANT
    }

    private static final int PERCENT_EACH = 7;
    private static final int MAX_DELAY_MILLIS = 6_000;

    private final SimulatedCluster cluster;
    private final VirtualTime time;
    private Set<Frame> lost = Set.of();

    LeaseFaults(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.time = cluster.time();
    }

    /** Loses all frames of these kinds until the next call. */
    void lose(Frame... kinds) {
        lost = Set.of(kinds);
    }

    public void toNode(Wire.GatewayFrame frame, Consumer<Wire.GatewayFrame> send, Consumer<Wire.NodeFrame> respond) {
        if (!frame.hasLeaseRenewals()) {
            send.accept(frame);
        } else if (!cluster.has(Safeguard.REPORTS_RENEW_SESSIONS)) {
            respond.accept(grantAll(frame.getLeaseRenewals()));
        } else {
            Wire.GatewayFrame.Builder sent = frame.toBuilder();
            if (!cluster.has(Safeguard.TRUE_SILENCE)) {
                sent.getLeaseRenewalsBuilder().getMembersBuilderList().forEach(member -> member.setSilentMillis(0));
            }
            carry(Frame.RENEWAL, () -> send.accept(sent.build()));
        }
    }

    public void toGateway(Wire.NodeFrame frame, Consumer<Wire.NodeFrame> send) {
        if (frame.hasLeaseGrants()) {
            Wire.NodeFrame.Builder sent = frame.toBuilder();
            if (!cluster.has(Safeguard.LEASE_TIMEOUT)) {
                sent.getLeaseGrantsBuilder().getMembersBuilderList().stream()
                        .filter(member -> member.getLeaseMillis() > 0)
                        .forEach(member -> member.setLeaseMillis(Integer.MAX_VALUE));
            }
            carry(Frame.GRANT, () -> send.accept(sent.build()));
        } else if (frame.getRecalledGroupIdsCount() == 0) {
            send.accept(frame);
        } else if (cluster.has(Safeguard.RECALL)) {
            carry(Frame.RECALL, () -> send.accept(frame));
        }
    }

    private Wire.NodeFrame grantAll(Wire.LeaseRenewals renewals) {
        Wire.LeaseGrants.Builder grants = Wire.LeaseGrants.newBuilder().setAskedAtNanos(renewals.getSentAtNanos());
        for (Wire.LeaseRenewals.Member member : renewals.getMembersList()) {
            grants.addMembersBuilder()
                    .setGroupId(member.getGroupId())
                    .setMemberId(member.getMemberId())
                    .setLeaseMillis(cluster.config().consumer().sessionTimeoutMillis() / 2)
                    .setIntervalMillis(SimulatedConfig.HEARTBEAT_MILLIS);
        }
        return Wire.NodeFrame.newBuilder().setLeaseGrants(grants).build();
    }

    /** Later frames overtake a delayed one. */
    private void carry(Frame kind, Runnable send) {
        if (lost.contains(kind) || time.chance(PERCENT_EACH)) {
            cluster.checks().count(Checks.Reached.LEASE_FRAMES_LOST);
        } else if (time.chance(PERCENT_EACH)) {
            cluster.checks().count(Checks.Reached.LEASE_FRAMES_DELAYED);
            time.after(time.pick(MAX_DELAY_MILLIS), send);
        } else if (time.chance(PERCENT_EACH)) {
            cluster.checks().count(Checks.Reached.LEASE_FRAMES_REPEATED);
            send.run();
            time.after(time.pick(MAX_DELAY_MILLIS), send);
        } else {
            send.run();
        }
    }
}
