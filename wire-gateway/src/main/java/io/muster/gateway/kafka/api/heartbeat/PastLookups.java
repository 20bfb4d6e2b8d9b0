package io.muster.gateway.kafka.api.heartbeat;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** What each group's last look-up of its patterns found, as far as memory allows. Forgetting it costs only time. Not thread-safe. */
final class PastLookups {
    /** An entry keeps an old list of topics alive. */
    static final Duration MAX_AGE = Duration.ofMinutes(10);

    private static final int BYTES_PER_GROUP = 400;
    private static final int BYTES_PER_PATTERN = 150;

    /** The string itself belongs to the list of topics. */
    private static final int BYTES_PER_NAME = 50;

    private final long maxBytes;

    /** The oldest first. */
    private final Map<String, Entry> entries = new LinkedHashMap<>();

    private long bytes;

    /**
     * @param hidden the matches that the broker did not let a member describe
     * @param hiddenAtNanos when the oldest of these denials was last confirmed
     */
    record Lookup(GroupMatches matches, Set<String> hidden, long hiddenAtNanos) {
        static final Lookup NONE = new Lookup(GroupMatches.NONE, Set.of(), 0);
    }

    private record Entry(Lookup lookup, long atNanos, long bytes) {}

    PastLookups(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    Lookup of(String groupId) {
        Entry entry = entries.get(groupId);
        return entry == null ? Lookup.NONE : entry.lookup();
    }

    void put(String groupId, Lookup lookup, long nowNanos) {
        Entry entry = new Entry(lookup, nowNanos, bytesOf(groupId, lookup));
        Entry before = entries.remove(groupId);
        entries.put(groupId, entry);
        bytes += entry.bytes() - (before == null ? 0 : before.bytes());
        for (Iterator<Entry> oldestFirst = entries.values().iterator(); oldestFirst.hasNext(); ) {
            Entry oldest = oldestFirst.next();
            if (bytes <= maxBytes && nowNanos - oldest.atNanos() < MAX_AGE.toNanos()) {
                return;
            }
            oldestFirst.remove();
            bytes -= oldest.bytes();
        }
    }

    private static long bytesOf(String groupId, Lookup lookup) {
        long matches = lookup.matches().byPattern().entrySet().stream()
                .mapToLong(pattern -> BYTES_PER_PATTERN
                        + (long) Character.BYTES * pattern.getKey().length()
                        + (long) BYTES_PER_NAME * pattern.getValue().size())
                .sum();
        return BYTES_PER_GROUP
                + (long) Character.BYTES * groupId.length()
                + matches
                + (long) BYTES_PER_NAME * lookup.hidden().size();
    }
}
