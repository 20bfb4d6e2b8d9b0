package io.muster.admin.health;

import io.muster.rpc.proto.AdminWire.GroupListing;
import io.muster.rpc.proto.AdminWire.HealthCounts;
import io.muster.runtime.query.GroupQueries;
import io.muster.session.LocalShards;
import io.muster.session.ShardLeadership;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The last sample of each group. It counts only as long as the leadership in which it was taken. Thread-safe; nothing blocks. */
public final class SampledGroups {
    private static final long CACHE_NANOS = Duration.ofSeconds(5).toNanos();

    private final LocalShards shards;
    private final IntFunction<GroupQueries> leaders;
    private final Map<String, Sample> samples = new ConcurrentSkipListMap<>();
    private volatile @Nullable Counted counted;

    private record Counted(HealthCounts counts, long atNanos) {}

    /** @param countedSequence the last history entry whose rebalance is among the listing's ended ones */
    record Sample(GroupListing listing, long term, long countedSequence) {
        private boolean isOf(ShardLeadership leadership) {
            return leadership.here() && leadership.term() == term;
        }
    }

    public SampledGroups(LocalShards shards, IntFunction<GroupQueries> leaders) {
        this.shards = shards;
        this.leaders = leaders;
    }

    /** Ordered by id. */
    public List<GroupListing> all() {
        List<ShardLeadership> leaderships =
                IntStream.range(0, shards.count()).mapToObj(shards::leadership).toList();
        return samples.values().stream()
                .filter(sample -> sample.isOf(leaderships.get(sample.listing().getShard())))
                .map(Sample::listing)
                .toList();
    }

    /** Of all shards that this node leads. */
    public HealthCounts counts() {
        int unsampled = IntStream.range(0, shards.count()).map(this::unsampled).sum();
        return HealthTotals.of(all()).toBuilder().setUnsampled(unsampled).build();
    }

    /** As {@link #counts}, but up to five seconds old. */
    public HealthCounts cachedCounts() {
        Counted last = counted;
        if (last == null || System.nanoTime() - last.atNanos() > CACHE_NANOS) {
            last = new Counted(counts(), System.nanoTime());
            counted = last;
        }
        return last.counts();
    }

    /** How many of the shard's groups have no sample; 0 if this node does not lead it. */
    public int unsampled(int shard) {
        ShardLeadership leadership = shards.leadership(shard);
        return leadership.here()
                ? (int) leaders.apply(shard).groupIds().stream()
                        .filter(groupId -> find(groupId, leadership.term()).isEmpty())
                        .count()
                : 0;
    }

    Optional<Sample> find(String groupId, long term) {
        return Optional.ofNullable(samples.get(groupId)).filter(sample -> sample.term() == term);
    }

    boolean hasClassic(String groupId) {
        Sample sample = samples.get(groupId);
        return sample != null && sample.listing().hasMigration();
    }

    void put(Sample sample) {
        samples.put(sample.listing().getGroupId(), sample);
    }

    void remove(String groupId) {
        samples.remove(groupId);
    }

    void retain(Set<String> groupIds) {
        samples.keySet().retainAll(groupIds);
    }
}
