package io.muster.runtime;

import io.muster.runtime.port.Clock;

/** The one signal of overload (ADR 30): how long the oldest work of a shard has waited for its turn. Any thread may read it. */
final class Backlog {
    /** From this age on, optional work yields. */
    static final long BEHIND_MILLIS = 500;

    /** A gateway reports with each join, so one that is silent for so long has none left. */
    static final long REPORT_MILLIS = 2_000;

    /** Two default heartbeat intervals, in which a new leader hears of all live groups. */
    static final long FIRST_REQUESTS_MILLIS = 10_000;

    static final long MAX_CATCH_UP_MILLIS = 300_000;

    private record Report(long ageMillis, long validUntilMillis) {}

    private final Clock clock;
    private final long ledSinceMillis;
    private boolean hasCaughtUp;
    private volatile Report gateways = new Report(0, Long.MIN_VALUE);

    private volatile long oldestMillis = Long.MAX_VALUE;

    Backlog(Clock clock) {
        this.clock = clock;
        this.ledSinceMillis = clock.monotonicMillis();
    }

    /** @param sinceMillis monotonic; {@link Long#MAX_VALUE} if nothing waits */
    void set(long sinceMillis) {
        oldestMillis = sinceMillis;
        long ledMillis = clock.monotonicMillis() - ledSinceMillis;
        hasCaughtUp |=
                ledMillis >= MAX_CATCH_UP_MILLIS || (ledMillis >= FIRST_REQUESTS_MILLIS && ownMillis() < BEHIND_MILLIS);
    }

    /** Whether the leader is still behind with the groups that it took over. On the shard's thread. */
    boolean isCatchingUp() {
        return !hasCaughtUp && ownMillis() >= BEHIND_MILLIS;
    }

    private long ownMillis() {
        long since = oldestMillis;
        return since == Long.MAX_VALUE ? 0 : clock.monotonicMillis() - since;
    }

    /** Notes how long the oldest join of a new group has waited in a gateway. Of several gateways, the slowest counts. */
    void onReport(long ageMillis) {
        if (ageMillis >= reportedMillis()) {
            gateways = new Report(ageMillis, clock.monotonicMillis() + REPORT_MILLIS);
        }
    }

    private long reportedMillis() {
        Report last = gateways;
        return clock.monotonicMillis() < last.validUntilMillis() ? last.ageMillis() : 0;
    }

    long ageMillis() {
        return Math.max(reportedMillis(), ownMillis());
    }

    boolean isBehind() {
        return ageMillis() >= BEHIND_MILLIS;
    }
}
