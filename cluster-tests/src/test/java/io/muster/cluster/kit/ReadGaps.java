package io.muster.cluster.kit;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Measures the longest time in which a consumer got no record of some partition. Any thread. */
public final class ReadGaps {
    private final Map<Integer, Long> lastReadNanos = new HashMap<>();
    private long longestNanos;

    public synchronized void read(int partition) {
        long now = System.nanoTime();
        Long last = lastReadNanos.put(partition, now);
        if (last != null) {
            longestNanos = Math.max(longestNanos, now - last);
        }
    }

    synchronized long partitionsReadSince(long nanos) {
        return lastReadNanos.values().stream().filter(last -> last - nanos > 0).count();
    }

    /** The longest gap that has ended since the last call. */
    public synchronized Duration takeLongest() {
        Duration longest = Duration.ofNanos(longestNanos);
        longestNanos = 0;
        return longest;
    }
}
