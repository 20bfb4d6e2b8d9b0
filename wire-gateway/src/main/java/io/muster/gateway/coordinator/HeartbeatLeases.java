package io.muster.gateway.coordinator;

import io.muster.core.message.Command;
import io.muster.core.message.KeepAlives;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.MemberRequest;
import io.muster.core.message.Response;
import io.muster.rpc.proto.Wire;
import io.muster.runtime.port.LeaseProtocol;
import io.muster.session.ShardLeadership;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Answers the keep-alives of steady members without their leader, and reports them to it in batches (ADR 6). Thread-safe. */
final class HeartbeatLeases {
    /** With these two, a message stays far below the largest that a node takes. Members with longer ids get no lease. */
    private static final int MAX_BATCH = 500;

    private static final int MAX_ID_LENGTH = 1_000;

    private static final long FORGET_AFTER_MILLIS = 60_000;

    /** A new leader must load a group to answer it, so its predecessor's leases end one after the other. */
    private static final long SPREAD_STEP_MILLIS = 4;

    private static final long MAX_SPREAD_MILLIS = 10_000;

    /** Comparable, so that a hash map stays fast when a client chooses ids that collide. */
    private record Key(String groupId, String memberId) implements Comparable<Key> {
        @Override
        public int compareTo(Key other) {
            int order = groupId.compareTo(other.groupId);
            return order == 0 ? memberId.compareTo(other.memberId) : order;
        }
    }

    private record Commit(int shard, long atNanos) {}

    private record Leader(NodeSession session, long term) {}

    private final Map<Key, HeartbeatLease> leases = new ConcurrentHashMap<>();
    /** The last commits of classic members, until they are reported. */
    private final Map<Key, Commit> commits = new ConcurrentHashMap<>();

    private final Map<Integer, Leader> leaders = new ConcurrentHashMap<>();

    /** By the hash of the group id. Groups that share a place only ask their leader once more. */
    private final AtomicLongArray recalledNanos;

    private final LongSupplier nanoClock;

    HeartbeatLeases(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        long[] places = new long[16_381];
        Arrays.fill(places, nanoClock.getAsLong());
        this.recalledNanos = new AtomicLongArray(places);
    }

    /** The response under a lease; null if the command must go to the leader. */
    @Nullable
    Response repeat(Command command) {
        HeartbeatLease lease = leases.get(keyOf(command));
        return lease == null ? null : lease.repeat(command, recalledNanos.get(placeOf(command.groupId())));
    }

    /** The leader has answered a command, or failed to. */
    void onResponse(int shard, Command command, Response response) {
        Key key = keyOf(command);
        if (KeepAlives.isOne(command)
                && KeepAlives.hasNoNews(response)
                && keepsEpoch((MemberRequest) command, response)
                && key.groupId().length() + key.memberId().length() <= MAX_ID_LENGTH) {
            leases.put(key, new HeartbeatLease(shard, (MemberRequest) command, response, nanoClock));
        } else if (command instanceof MemberHeartbeat && !(response instanceof Response.Refused)) {
            leases.remove(key);
        }
    }

    private static boolean keepsEpoch(MemberRequest keepAlive, Response response) {
        int epoch = KeepAlives.epochOf(keepAlive);
        return response instanceof Response.Done
                || (response instanceof Response.ConsumerHeartbeatResponse consumer && consumer.memberEpoch() == epoch)
                || (response instanceof Response.StreamsHeartbeatResponse streams && streams.memberEpoch() == epoch);
    }

    void onCommit(int shard, String groupId, String memberId) {
        if (groupId.length() + memberId.length() <= MAX_ID_LENGTH) {
            commits.put(new Key(groupId, memberId), new Commit(shard, nanoClock.getAsLong()));
        }
    }

    /** Sends the heartbeats that no leader has confirmed yet, and the commits that count as heartbeats. */
    void renew() {
        long now = nanoClock.getAsLong();
        Map<Integer, List<Wire.LeaseRenewals.Member>> byShard = new TreeMap<>();
        Map<Integer, Leader> ready = new HashMap<>(leaders);
        ready.values().removeIf(leader -> !leader.session().isReady());
        leases.forEach((key, lease) -> {
            Wire.LeaseRenewals.Member renewal = ready.containsKey(lease.shard()) ? lease.takeRenewal(now) : null;
            if (renewal != null) {
                byShard.computeIfAbsent(lease.shard(), shard -> new ArrayList<>())
                        .add(renewal);
            }
            if (lease.silentMillis(now) > FORGET_AFTER_MILLIS) {
                leases.remove(key, lease);
            }
        });
        commits.forEach((key, commit) -> {
            long silentMillis = Math.max(0, TimeUnit.NANOSECONDS.toMillis(now - commit.atNanos()));
            if (ready.containsKey(commit.shard())) {
                byShard.computeIfAbsent(commit.shard(), shard -> new ArrayList<>())
                        .add(LeaseProtocol.renewalByCommit(key.groupId(), key.memberId(), (int) silentMillis));
            }
            if (ready.containsKey(commit.shard()) || silentMillis > FORGET_AFTER_MILLIS) {
                commits.remove(key, commit);
            }
        });
        ready.forEach((shard, leader) -> {
            List<Wire.LeaseRenewals.Member> all = byShard.getOrDefault(shard, List.of());
            for (int from = 0; from < all.size(); from += MAX_BATCH) {
                Wire.LeaseRenewals batch = Wire.LeaseRenewals.newBuilder()
                        .setShard(shard)
                        .setSentAtNanos(now)
                        .addAllMembers(all.subList(from, Math.min(all.size(), from + MAX_BATCH)))
                        .build();
                leader.session().reports().renewLeases(batch);
            }
        });
    }

    void onGrants(Wire.LeaseGrants grants) {
        for (Wire.LeaseGrants.Member grant : grants.getMembersList()) {
            HeartbeatLease lease = leases.get(new Key(grant.getGroupId(), grant.getMemberId()));
            if (lease != null) {
                lease.onGrant(grant, grants.getAskedAtNanos(), recalledNanos.get(placeOf(grant.getGroupId())));
            }
        }
    }

    void recall(String groupId) {
        recalledNanos.set(placeOf(groupId), nanoClock.getAsLong());
    }

    /** A new leader knows no leases, and recalls may have been lost with an earlier session. */
    synchronized void onLeadership(NodeSession session, ShardLeadership leadership) {
        Leader next = new Leader(session, leadership.term());
        Leader known = leaders.get(leadership.shard());
        if (!leadership.here() || next.equals(known) || (known != null && next.term() < known.term())) {
            return;
        }
        long now = nanoClock.getAsLong();
        long delayMillis = 0;
        for (HeartbeatLease lease : leases.values()) {
            if (lease.shard() == leadership.shard()) {
                lease.endBy(now + TimeUnit.MILLISECONDS.toNanos(delayMillis));
                delayMillis = (delayMillis + SPREAD_STEP_MILLIS) % MAX_SPREAD_MILLIS;
            }
        }
        leaders.put(leadership.shard(), next);
    }

    private int placeOf(String groupId) {
        return Math.floorMod(groupId.hashCode(), recalledNanos.length());
    }

    private static Key keyOf(Command command) {
        return new Key(command.groupId(), KeepAlives.memberOf(command));
    }
}
