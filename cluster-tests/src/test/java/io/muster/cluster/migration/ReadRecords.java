package io.muster.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the members of one group have read, and who read each partition last. Any thread. */
final class ReadRecords {
    private static final Logger LOG = LoggerFactory.getLogger(ReadRecords.class);
    private static final Duration NOTABLE = Duration.ofSeconds(2);

    private final String groupId;
    private final Map<Integer, BitSet> offsets = new HashMap<>();
    private final Map<Integer, Last> last = new HashMap<>();
    private long repeated;
    private long longestPauseNanos;

    private record Last(GroupReader reader, long nanos) {}

    ReadRecords(String groupId) {
        this.groupId = groupId;
    }

    synchronized void add(GroupReader reader, int partition, long offset) {
        BitSet read = offsets.computeIfAbsent(partition, none -> new BitSet());
        repeated += read.get((int) offset) ? 1 : 0;
        read.set((int) offset);
        long now = System.nanoTime();
        Last before = last.put(partition, new Last(reader, now));
        long pauseNanos = before == null ? 0 : now - before.nanos();
        longestPauseNanos = Math.max(longestPauseNanos, pauseNanos);
        if (pauseNanos > NOTABLE.toNanos()) {
            LOG.info("{} has paused partition {} for {} ms", groupId, partition, pauseNanos / 1_000_000);
        }
    }

    /** Fails unless these readers, and no others, have read an equal share of the partitions since this time. */
    synchronized void assertSharedBy(Collection<GroupReader> readers, long sinceNanos) {
        Map<GroupReader, Long> shares = last.values().stream()
                .filter(one -> one.nanos() - sinceNanos > 0)
                .collect(Collectors.groupingBy(Last::reader, Collectors.counting()));
        assertThat(readers.stream()
                        .map(reader -> shares.getOrDefault(reader, 0L))
                        .toList())
                .as("the partitions of each reader of %s", groupId)
                .allMatch(share -> share == MigrationRun.PARTITIONS / readers.size(), "an equal share");
    }

    synchronized long distinct() {
        return offsets.values().stream().mapToLong(BitSet::cardinality).sum();
    }

    /** How many records nobody has read, between each partition's first one that was read and this end. */
    synchronized long skipped(long end) {
        return offsets.values().stream()
                .mapToLong(read -> end - read.nextSetBit(0) - read.cardinality())
                .sum();
    }

    synchronized long repeated() {
        return repeated;
    }

    /** The partitions whose last record was read longer ago than this. */
    synchronized List<Integer> pausedFor(Duration time) {
        long now = System.nanoTime();
        return last.entrySet().stream()
                .filter(one -> now - one.getValue().nanos() > time.toNanos())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The longest time without a record of some partition that has ended since the last call. */
    synchronized Duration takeLongestPause() {
        Duration longest = Duration.ofNanos(longestPauseNanos);
        longestPauseNanos = 0;
        return longest;
    }
}
