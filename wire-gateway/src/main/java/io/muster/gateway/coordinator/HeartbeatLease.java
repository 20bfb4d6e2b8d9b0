package io.muster.gateway.coordinator;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.core.message.Command;
import io.muster.core.message.KeepAlives;
import io.muster.core.message.MemberRequest;
import io.muster.core.message.Response;
import io.muster.rpc.proto.Wire;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A member's last keep-alive that the leader has answered, and until when the gateway may repeat that response. Thread-safe. */
final class HeartbeatLease {
    private final int shard;
    private final MemberRequest keepAlive;
    private final LongSupplier nanoClock;

    @GuardedBy("this")
    private Response response;

    @GuardedBy("this")
    private long heartbeatNanos;

    /** When the last renewal that the leader has answered was sent. Before the first, when the response came. */
    @GuardedBy("this")
    private long confirmedNanos;

    @GuardedBy("this")
    private long endsNanos;

    @GuardedBy("this")
    private boolean renewable = true;

    @GuardedBy("this")
    private int unreportedRepeats;

    /** It allows nothing before its first grant. */
    HeartbeatLease(int shard, MemberRequest keepAlive, Response response, LongSupplier nanoClock) {
        this.shard = shard;
        this.keepAlive = keepAlive;
        this.response = response;
        this.nanoClock = nanoClock;
        long now = nanoClock.getAsLong();
        this.heartbeatNanos = now;
        this.confirmedNanos = now;
        this.endsNanos = now;
    }

    int shard() {
        return shard;
    }

    /**
     * The response to the member's next command. Null if that must go to the leader, which ends the lease.
     *
     * @param recalledNanos when the group's leases were recalled last. A recall can overtake a grant, so it ends all that was asked for before
     */
    synchronized @Nullable Response repeat(Command command, long recalledNanos) {
        long now = nanoClock.getAsLong();
        if (now - endsNanos >= 0
                || recalledNanos - confirmedNanos >= 0
                || !KeepAlives.isRepeatedBy(keepAlive, command)) {
            endBy(now);
            return null;
        }
        heartbeatNanos = now;
        unreportedRepeats++;
        return response;
    }

    synchronized void endBy(long nanos) {
        renewable = false;
        endsNanos = nanos - endsNanos < 0 ? nanos : endsNanos;
    }

    /** Null once the leader has confirmed the last heartbeat. That of an ended lease still counts for the session. */
    synchronized Wire.LeaseRenewals.@Nullable Member takeRenewal(long nowNanos) {
        if (confirmedNanos - heartbeatNanos > 0) {
            return null;
        }
        int repeats = unreportedRepeats;
        unreportedRepeats = 0;
        return Wire.LeaseRenewals.Member.newBuilder()
                .setGroupId(keepAlive.groupId())
                .setMemberId(KeepAlives.memberOf(keepAlive))
                .setConnectionId(keepAlive.connection().id())
                .setEpoch(KeepAlives.epochOf(keepAlive))
                .setSilentMillis((int) silentMillis(nowNanos))
                .setRepeats(repeats)
                .build();
    }

    /** Ignores the answers to older renewals, and so also those that were about an earlier response. */
    synchronized void onGrant(Wire.LeaseGrants.Member grant, long askedAtNanos, long recalledNanos) {
        if (askedAtNanos - confirmedNanos <= 0) {
            return;
        }
        if (renewable) {
            endsNanos = askedAtNanos + TimeUnit.MILLISECONDS.toNanos(grant.getLeaseMillis());
            response = KeepAlives.withInterval(response, grant.getIntervalMillis());
        } else if (recalledNanos - confirmedNanos >= 0) {
            endBy(askedAtNanos);
        }
        confirmedNanos = askedAtNanos;
    }

    synchronized long silentMillis(long nowNanos) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(nowNanos - heartbeatNanos));
    }
}
