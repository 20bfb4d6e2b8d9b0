package io.muster.runtime;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.runtime.port.Clock;
import io.muster.runtime.query.ShardCounters;
import io.muster.runtime.query.ShardCounters.Count;
import io.muster.runtime.query.ShardHealth;
import io.muster.support.LogThrottle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Counts and logs the exceptions of a shard's groups, and remembers which groups had one lately. Thread-safe. */
final class FailingGroups {
    /** A group counts as failing for this long after its last exception, and is logged once in this time. */
    static final long WINDOW_MILLIS = 60_000;

    /** Below the window, so that a group whose retries fail never drops out of the list. */
    private static final long MAX_RETRY_MILLIS = WINDOW_MILLIS / 2;

    private static final int MAX_GROUPS = 1_000;
    private static final int MAX_LINES_PER_WINDOW = 10;
    private static final Logger LOG = LoggerFactory.getLogger(FailingGroups.class);

    private final int shard;
    private final Clock clock;
    private final ShardCounters counters;
    private final LogThrottle lines;

    @GuardedBy("this")
    private final Map<String, Failures> byGroup = new TreeMap<>();

    /** One group's exceptions, with less than a window between any two. */
    private static final class Failures {
        private final long firstMillis;
        private long lastMillis;
        private long nextLineMillis = Long.MIN_VALUE;
        private long count;
        private String exception = "";

        Failures(long firstMillis) {
            this.firstMillis = firstMillis;
        }
    }

    FailingGroups(int shard, Clock clock, ShardCounters counters) {
        this.shard = shard;
        this.clock = clock;
        this.counters = counters;
        this.lines = new LogThrottle(
                MAX_LINES_PER_WINDOW,
                Duration.ofMillis(WINDOW_MILLIS),
                () -> TimeUnit.MILLISECONDS.toNanos(clock.monotonicMillis()));
    }

    synchronized void add(String groupId, Throwable cause) {
        counters.add(Count.FAILURES, 1);
        long now = clock.monotonicMillis();
        forgetRecovered(now);
        Failures failures = byGroup.getOrDefault(groupId, new Failures(now));
        failures.lastMillis = now;
        failures.count++;
        failures.exception = cause.getClass().getName();
        if (byGroup.size() < MAX_GROUPS) {
            byGroup.put(groupId, failures);
        }
        if (now >= failures.nextLineMillis) {
            failures.nextLineMillis = now + WINDOW_MILLIS;
            lines.at(LOG, Level.ERROR)
                    .addKeyValue("groupId", groupId)
                    .addKeyValue("shard", shard)
                    .setCause(cause)
                    .log("a decision on the group failed");
        }
    }

    /** How long to wait before a retry: as long as the group has been failing, which doubles the delay each time. */
    synchronized long retryDelayMillis(String groupId) {
        Failures failures = byGroup.get(groupId);
        return failures == null
                ? MAX_RETRY_MILLIS
                : Math.clamp(failures.lastMillis - failures.firstMillis, TermExecutor.RETRY_MILLIS, MAX_RETRY_MILLIS);
    }

    /** Ordered by id. */
    synchronized List<ShardHealth.FailingGroup> list() {
        forgetRecovered(clock.monotonicMillis());
        return byGroup.entrySet().stream()
                .map(each ->
                        new ShardHealth.FailingGroup(each.getKey(), each.getValue().count, each.getValue().exception))
                .toList();
    }

    private synchronized void forgetRecovered(long nowMillis) {
        byGroup.values().removeIf(failures -> nowMillis - failures.lastMillis >= WINDOW_MILLIS);
    }
}
