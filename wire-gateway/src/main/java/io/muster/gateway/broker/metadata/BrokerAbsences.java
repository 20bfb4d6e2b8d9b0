package io.muster.gateway.broker.metadata;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Distinguishes removed brokers from restarting ones by how long they are missing. Metadata lists neither. */
final class BrokerAbsences {
    private final long retentionNanos;
    private final Map<Integer, Long> sinceNanos = new TreeMap<>();

    BrokerAbsences(Duration retention) {
        this.retentionNanos = retention.toNanos();
    }

    /** Records one check, and returns the known brokers that were missing in all checks for the retention. */
    List<Integer> expired(Set<Integer> known, Set<Integer> listed, long nowNanos) {
        known.forEach(id -> sinceNanos.putIfAbsent(id, nowNanos));
        sinceNanos.keySet().removeIf(id -> listed.contains(id) || !known.contains(id));
        return sinceNanos.entrySet().stream()
                .filter(since -> nowNanos - since.getValue() >= retentionNanos)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Starts over, because an outage of the whole cluster says nothing about one broker. */
    void reset() {
        sinceNanos.clear();
    }
}
