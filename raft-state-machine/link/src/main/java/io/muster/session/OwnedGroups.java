package io.muster.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.rpc.proto.Wire;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Publishes the group ids of the shards that this node leads. A gateway that falls behind gets a full snapshot once it catches up. */
final class OwnedGroups {
    private static final int IDS_PER_FRAME = 2_000;

    @GuardedBy("this")
    private final Map<Integer, Shard> shards = new HashMap<>();

    @GuardedBy("this")
    private final Map<ConnectedGateway, Set<Integer>> behind = new HashMap<>();

    private record Shard(long term, TreeSet<String> groupIds) {}

    synchronized void begin(int shard, long term, Set<String> groupIds, List<ConnectedGateway> gateways) {
        shards.put(shard, new Shard(term, new TreeSet<>(groupIds)));
        gateways.forEach(gateway -> sendSnapshot(shard, gateway));
    }

    synchronized void change(int shard, String groupId, boolean exists, List<ConnectedGateway> gateways) {
        Shard known = shards.get(shard);
        if (known == null) {
            return;
        }
        List<String> added = exists ? List.of(groupId) : List.of();
        List<String> removed = exists ? List.of() : List.of(groupId);
        removed.forEach(known.groupIds()::remove);
        known.groupIds().addAll(added);
        Wire.OwnedGroups change = Wire.OwnedGroups.newBuilder()
                .setShard(shard)
                .setTerm(known.term())
                .addAllAdded(added)
                .addAllRemoved(removed)
                .build();
        for (ConnectedGateway gateway : gateways) {
            if (gateway.isReady() && !behind.getOrDefault(gateway, Set.of()).contains(shard)) {
                gateway.ownedGroups(change);
            } else {
                behind.computeIfAbsent(gateway, key -> new TreeSet<>()).add(shard);
            }
        }
    }

    synchronized void end(int shard) {
        shards.remove(shard);
        behind.values().forEach(some -> some.remove(shard));
    }

    synchronized void sendAll(ConnectedGateway gateway) {
        shards.keySet().forEach(shard -> sendSnapshot(shard, gateway));
    }

    synchronized void readyAgain(ConnectedGateway gateway) {
        Set<Integer> missed = behind.remove(gateway);
        if (missed != null) {
            missed.forEach(shard -> sendSnapshot(shard, gateway));
        }
    }

    synchronized void forget(ConnectedGateway gateway) {
        behind.remove(gateway);
    }

    private synchronized void sendSnapshot(int shard, ConnectedGateway gateway) {
        Shard known = shards.get(shard);
        if (known == null) {
            return;
        }
        List<String> all = new ArrayList<>(known.groupIds());
        int from = 0;
        do {
            int to = Math.min(all.size(), from + IDS_PER_FRAME);
            gateway.ownedGroups(Wire.OwnedGroups.newBuilder()
                    .setShard(shard)
                    .setTerm(known.term())
                    .setSnapshot(true)
                    .setFirst(from == 0)
                    .setLast(to == all.size())
                    .addAllAdded(all.subList(from, to))
                    .build());
            from = to;
        } while (from < all.size());
    }
}
