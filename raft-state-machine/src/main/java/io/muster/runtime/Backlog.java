package io.muster.runtime;

import io.muster.runtime.port.Clock;

/** The one signal of overload (ADR 30): how long the oldest work of a shard has waited for its turn. Any thread. */
final class Backlog {
    /** From this age on, optional work yields. */
    static final long BEHIND_MILLIS = 500;

    private final Clock clock;

    private volatile long oldestMillis = Long.MAX_VALUE;

    Backlog(Clock clock) {
        this.clock = clock;
    }

    /** @param sinceMillis monotonic; {@link Long#MAX_VALUE} if nothing waits */
    void set(long sinceMillis) {
        oldestMillis = sinceMillis;
    }

    long ageMillis() {
        long since = oldestMillis;
        return since == Long.MAX_VALUE ? 0 : Math.max(0, clock.monotonicMillis() - since);
    }

    boolean isBehind() {
        return ageMillis() >= BEHIND_MILLIS;
    }
}
