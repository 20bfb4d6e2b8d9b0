package io.muster.session;

import io.muster.core.Copies;
import java.time.Duration;
import java.util.Set;

/**
 * Where a gateway takes clients, as it tells the other gateways through the nodes (ADR 11).
 *
 * @param host the gateway as clients reach it
 * @param basePort the port of broker 0; broker n has this plus n
 * @param brokerIds the brokers whose ports are open; none once the gateway drains
 * @param cutOff whether the gateway has not reached the leader of some shard for a while
 */
public record GatewayPresence(String host, int basePort, Set<Integer> brokerIds, boolean cutOff) {
    /** How often a gateway repeats its presence. */
    public static final Duration INTERVAL = Duration.ofMillis(500);

    /** How long a presence, or a node's list of them, counts without being repeated. */
    public static final Duration LIFETIME = Duration.ofSeconds(3);

    public GatewayPresence {
        brokerIds = Copies.setOf(brokerIds);
    }

    /** {@code host:basePort}, which identifies the gateway across restarts. */
    public String address() {
        return host + ":" + basePort;
    }
}
