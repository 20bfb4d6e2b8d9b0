package io.muster.gateway.kafka;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Whether clients that connect now may be about to repeat a commit that has failed at this gateway, or at one that is lost (ADR 11). Times are
 * {@link System#nanoTime}. Thread-safe.
 */
public final class FailedCommits {
    /** A client keeps a failed commit until it has a coordinator again. */
    private static final long RECENT_NANOS = Duration.ofMinutes(2).toNanos();

    private final LostGateways lostGateways;
    private volatile OptionalLong latest = OptionalLong.empty();

    public FailedCommits(LostGateways lostGateways) {
        this.lostGateways = lostGateways;
    }

    /** Notes that a connection has ended on which a commit may have failed. */
    public void add(long nowNanos) {
        latest = OptionalLong.of(nowNanos);
    }

    public boolean areRecent(long nowNanos) {
        return isRecent(latest, nowNanos) || isRecent(lostGateways.latestLoss(nowNanos), nowNanos);
    }

    private static boolean isRecent(OptionalLong atNanos, long nowNanos) {
        return atNanos.isPresent() && nowNanos - atNanos.getAsLong() < RECENT_NANOS;
    }
}
