package io.muster.gateway.config;

import io.muster.core.value.CoordinatorConfig;
import java.time.Duration;
import java.util.stream.IntStream;

/**
 * How long members may be kept waiting: a third of the shortest session timeout that a group can configure. A member then misses at
 * most two heartbeats.
 */
final class MemberWaitLimits {
    private static final Duration MIN_FOR_BROKERS = Duration.ofSeconds(3);
    /** Allows for the last retry, and for the permission check on the client's new connection. */
    private static final Duration RECONNECT_MARGIN = Duration.ofSeconds(8);

    private static final Duration MAX_FOR_HEARTBEATS = Duration.ofSeconds(4);

    private MemberWaitLimits() {}

    /** How long a reply waits for a silent broker; 3 s at least. */
    static Duration withSilentBrokers(CoordinatorConfig config) {
        Duration third = thirdOfSession(config);
        return third.compareTo(MIN_FOR_BROKERS) < 0 ? MIN_FOR_BROKERS : third;
    }

    /** How long a heartbeat waits for earlier requests of its connection; 4 s at most, because librdkafka gives it up after 5 s. */
    static Duration ofHeartbeats(CoordinatorConfig config) {
        Duration third = thirdOfSession(config);
        return third.compareTo(MAX_FOR_HEARTBEATS) > 0 ? MAX_FOR_HEARTBEATS : third;
    }

    /**
     * How long a request may queue or retry: as long as clients wait, capped so that their session survives. A heartbeat queued behind
     * the request blocks the member's next one.
     */
    static Duration ofRequests(CoordinatorConfig config, Duration ofClients) {
        Duration third = thirdOfSession(config);
        Duration rest = Duration.ofMillis(shortestSessionMillis(config)).minus(RECONNECT_MARGIN);
        Duration max = rest.compareTo(third) < 0 ? third : rest;
        return max.compareTo(ofClients) < 0 ? max : ofClients;
    }

    /** A group cannot configure less than the minimum. */
    private static int shortestSessionMillis(CoordinatorConfig config) {
        return IntStream.of(
                        config.consumer().sessionTimeoutMillis(),
                        config.consumer().minSessionTimeoutMillis(),
                        config.streams().sessionTimeoutMillis(),
                        config.streams().minSessionTimeoutMillis())
                .min()
                .getAsInt();
    }

    private static Duration thirdOfSession(CoordinatorConfig config) {
        return Duration.ofMillis(shortestSessionMillis(config) / 3);
    }
}
