package io.muster.gateway.config;

import io.muster.core.value.CoordinatorConfig;
import java.time.Duration;
import java.util.stream.IntStream;

/**
 * The timeouts of one connection. Members wait at most a third of the shortest session timeout that a group can configure, so they miss
 * at most two heartbeats.
 *
 * @param lateAfter how long a decided heartbeat may wait for the replies before it
 * @param request how long after its arrival a request waits for earlier ones and is tried again
 * @param heartbeat how long a heartbeat waits for earlier requests
 * @param silence how long a reply waits for a silent broker
 * @param finishWithin see {@link GatewayConfig.RequestTimeouts#finishWithin}
 */
public record EffectiveTimeouts(
        Duration lateAfter, Duration request, Duration heartbeat, Duration silence, Duration finishWithin) {
    private static final Duration MIN_FOR_BROKERS = Duration.ofSeconds(3);
    /** Allows for the last retry, and for the permission check on the client's new connection. */
    private static final Duration RECONNECT_MARGIN = Duration.ofSeconds(8);

    private static final Duration MAX_FOR_HEARTBEATS = Duration.ofSeconds(4);

    /**
     * The configured timeouts, capped so that members keep their sessions.
     *
     * @param defaults the cluster's defaults
     */
    public static EffectiveTimeouts of(GatewayConfig.RequestTimeouts configured, CoordinatorConfig defaults) {
        return new EffectiveTimeouts(
                configured.lateAfter(),
                ofRequests(defaults, configured.request()),
                ofHeartbeats(defaults),
                configured.silence().orElseGet(() -> withSilentBrokers(defaults)),
                configured.finishWithin());
    }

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
