package io.muster.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.session.RefusalTally.Pool;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Holds tallies of refusals until a day after their last refusal. A full pool drops the tally that changed longest ago. Thread-safe. */
public final class RefusalTable {
    /** How many tallies each pool holds. */
    public static final int POOL_SIZE = 5_000;

    private static final long RETENTION_MILLIS = Duration.ofDays(1).toMillis();

    @GuardedBy("this")
    private final Map<Pool, Map<RefusalTally.Key, RefusalTally>> pools = new EnumMap<>(Pool.class);

    private volatile Runnable changed = () -> {};

    public RefusalTable() {
        for (Pool pool : Pool.values()) {
            pools.put(pool, new LinkedHashMap<>());
        }
    }

    /** Replaces the listener. It runs after every change, and must return at once. */
    public void onChange(Runnable listener) {
        changed = listener;
    }

    /** Adds new refusals to their tally, and returns the sum. */
    public synchronized RefusalTally add(RefusalTally more) {
        RefusalTally sum = remove(more.key())
                .filter(old -> isKept(old, more.lastAtMillis()))
                .map(more::plus)
                .orElse(more);
        insert(sum);
        return sum;
    }

    /** Replaces a tally with its gateway's newer one. */
    public synchronized void put(RefusalTally tally) {
        remove(tally.key());
        insert(tally);
    }

    /** The group's tallies summed over the gateways, the latest first. */
    public List<RefusalTally> ofGroup(String groupId, long nowMillis) {
        return sum(all(nowMillis).stream()
                .filter(tally -> tally.key().isOf(groupId))
                .toList());
    }

    /** As {@link #ofGroup} for each, by group id, in one pass over the table. */
    public Map<String, List<RefusalTally>> ofGroups(Set<String> groupIds, long nowMillis) {
        Map<String, List<RefusalTally>> byKeptId = all(nowMillis).stream()
                .collect(Collectors.groupingBy(tally -> tally.key().groupId()));
        return groupIds.stream()
                .collect(Collectors.toMap(
                        groupId -> groupId,
                        groupId -> sum(byKeptId.getOrDefault(RefusalTally.Key.keptId(groupId), List.of()))));
    }

    private static List<RefusalTally> sum(List<RefusalTally> ofOneGroup) {
        Map<List<String>, RefusalTally> sums = new LinkedHashMap<>();
        ofOneGroup.forEach(
                tally -> sums.merge(List.of(tally.key().request(), tally.key().error()), tally, RefusalTally::plus));
        return sums.values().stream()
                .sorted(Comparator.comparingLong(RefusalTally::lastAtMillis).reversed())
                .toList();
    }

    /** Within each pool, the tally that changed longest ago comes first. */
    public synchronized List<RefusalTally> all(long nowMillis) {
        return pools.values().stream()
                .flatMap(pool -> pool.values().stream())
                .filter(tally -> isKept(tally, nowMillis))
                .toList();
    }

    /** Removes and returns at most this many tallies, in the order of their pools. */
    public synchronized List<RefusalTally> take(int max) {
        List<RefusalTally> taken = pools.values().stream()
                .flatMap(pool -> pool.values().stream())
                .limit(max)
                .toList();
        taken.forEach(tally -> remove(tally.key()));
        return taken;
    }

    public synchronized boolean isEmpty() {
        return pools.values().stream().allMatch(Map::isEmpty);
    }

    private synchronized Optional<RefusalTally> remove(RefusalTally.Key key) {
        for (Map<RefusalTally.Key, RefusalTally> pool : pools.values()) {
            RefusalTally removed = pool.remove(key);
            if (removed != null) {
                return Optional.of(removed);
            }
        }
        return Optional.empty();
    }

    private synchronized void insert(RefusalTally tally) {
        Map<RefusalTally.Key, RefusalTally> pool = Objects.requireNonNull(pools.get(tally.pool()));
        pool.put(tally.key(), tally);
        if (pool.size() > POOL_SIZE) {
            pool.remove(pool.keySet().iterator().next());
        }
        changed.run();
    }

    private static boolean isKept(RefusalTally tally, long nowMillis) {
        return tally.lastAtMillis() > nowMillis - RETENTION_MILLIS;
    }
}
