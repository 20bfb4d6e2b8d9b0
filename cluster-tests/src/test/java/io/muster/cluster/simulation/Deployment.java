package io.muster.cluster.simulation;

import io.muster.cluster.simulation.clients.ClientChannel;
import java.time.Duration;

/** How a life's cluster and clients are set up. */
public enum Deployment {
    /** One broker, and two gateways that clients choose at random and that never step aside. Timeouts are short. */
    RANDOM_GATEWAY,

    /** Three brokers, and three gateways that advertise each other and step aside. Timeouts are short. */
    ADVERTISED,

    /** The same with the default sessions and request timeouts, and with Raft's pre-vote. */
    DEFAULTS,
    /** The defaults for a crowd of groups that stands for 10,000. So many members get no short heartbeat intervals. */
    CROWDED;

    public boolean hasDefaultTimeouts() {
        return this == DEFAULTS || this == CROWDED;
    }

    /** In a crowd, the default of 500 is scaled down with the groups. Otherwise so few that first joins wait for each other. */
    public int joinConnections() {
        return this == CROWDED ? 8 : 2;
    }

    /** How many times rarer the work is that reads a whole store: flushes, snapshots and digests. */
    public int storeScanRarity() {
        return this == CROWDED ? 100 : 1;
    }

    public boolean advertises() {
        return this != RANDOM_GATEWAY;
    }

    int gateways() {
        return advertises() ? 3 : 2;
    }

    public int brokers() {
        return advertises() ? 3 : 1;
    }

    public long clientTimeoutMillis() {
        return hasDefaultTimeouts() ? 30_000 : ClientChannel.TIMEOUT_MILLIS;
    }

    public int rebalanceTimeoutMillis() {
        return hasDefaultTimeouts() ? 300_000 : 8_000;
    }

    /** {@code gateway.retryTimeout}. */
    public Duration retryTimeout() {
        return Duration.ofSeconds(hasDefaultTimeouts() ? 25 : 3);
    }
}
