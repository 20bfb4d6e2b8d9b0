package io.muster.gateway.broker.metadata;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The topics that a group has just asked for in vain. Brokers learn of a topic only after CreateTopics has returned, and Streams fails if
 * a source topic is missing for two heartbeat intervals. So these cannot wait for the next poll of all topics. Confined to the poller's
 * thread.
 */
final class AwaitedTopics {
    /** Two of Streams' default heartbeat intervals. */
    static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Keeps the request small, whatever groups subscribe to. */
    static final int MAX_NAMES = 1_000;

    /** Oldest first. */
    private final Map<String, Long> sinceNanos = new LinkedHashMap<>();

    void add(String name, long nowNanos) {
        sinceNanos.putIfAbsent(name, nowNanos);
        if (sinceNanos.size() > MAX_NAMES) {
            sinceNanos.remove(sinceNanos.keySet().iterator().next());
        }
    }

    void remove(Collection<String> names) {
        names.forEach(sinceNanos::remove);
    }

    List<String> names(long nowNanos) {
        sinceNanos.values().removeIf(since -> nowNanos - since >= WAIT_NANOS);
        return List.copyOf(sinceNanos.keySet());
    }
}
