package io.muster.cluster.simulation;

import java.time.Duration;

/** How a life's cluster and clients are set up. */
enum Deployment {
    /** One broker, and two gateways that clients choose at random and that never step aside. Timeouts are short. */
    RANDOM_GATEWAY,

    /** Three brokers, and three gateways that advertise each other and step aside. Timeouts are short. */
    ADVERTISED,

    /** The same with the default sessions and request timeouts, and with Raft's pre-vote. */
    DEFAULTS;

    boolean advertises() {
        return this != RANDOM_GATEWAY;
    }

    int gateways() {
        return advertises() ? 3 : 2;
    }

    int brokers() {
        return advertises() ? 3 : 1;
    }

    long clientTimeoutMillis() {
        return this == DEFAULTS ? 30_000 : ClientChannel.TIMEOUT_MILLIS;
    }

    int rebalanceTimeoutMillis() {
        return this == DEFAULTS ? 300_000 : 8_000;
    }

    /** {@code gateway.retryTimeout}. */
    Duration retryTimeout() {
        return Duration.ofSeconds(this == DEFAULTS ? 25 : 3);
    }
}
