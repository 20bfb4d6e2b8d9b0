package io.muster.admin.health;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/** Schedules the samples of groups that are assigned by load, which need one per interval however long a round takes. Time is in ticks. Not thread-safe. */
final class BalancingTurns {
    private final LagHistory history;

    /** The last sample of each group, ordered from the oldest to the newest. */
    private final Map<String, Turn> turns = new LinkedHashMap<>();

    private record Turn(int shard, long tick) {}

    BalancingTurns(LagHistory history) {
        this.history = history;
    }

    void onRead(String groupId, int shard, long tick) {
        turns.remove(groupId);
        turns.put(groupId, new Turn(shard, tick));
    }

    void remove(String groupId) {
        turns.remove(groupId);
    }

    void retain(Set<String> groupIds) {
        turns.keySet().retainAll(groupIds);
    }

    boolean wasReadSince(String groupId, long tick) {
        Turn turn = turns.get(groupId);
        return turn != null && turn.tick() >= tick;
    }

    /** Returns the groups whose last sample is an interval old, up to either limit, and marks them as read. Groups with a member behind come first. */
    List<String> takeDue(long tick, IntPredicate isReady, int maxGroups, int maxPartitions) {
        List<Map.Entry<String, Turn>> behind = new ArrayList<>();
        List<Map.Entry<String, Turn>> others = new ArrayList<>();
        for (Map.Entry<String, Turn> each : turns.entrySet()) {
            if (tick - each.getValue().tick() < HealthSampler.BATCHES_PER_INTERVAL || behind.size() >= maxGroups) {
                break;
            }
            if (isReady.test(each.getValue().shard())) {
                (isBehind(each.getKey()) ? behind : others).add(Map.entry(each.getKey(), each.getValue()));
            }
        }
        behind.addAll(others);
        List<String> taken = new ArrayList<>();
        int partitions = 0;
        for (Map.Entry<String, Turn> each : behind) {
            if (taken.size() >= maxGroups || partitions >= maxPartitions) {
                break;
            }
            taken.add(each.getKey());
            partitions += history.partitionsOf(each.getKey());
            onRead(each.getKey(), each.getValue().shard(), tick);
        }
        return taken;
    }

    private boolean isBehind(String groupId) {
        return history.findLoad(groupId)
                .flatMap(TrackedLoad::last)
                .filter(TrackedLoad.Result::isBehind)
                .isPresent();
    }
}
