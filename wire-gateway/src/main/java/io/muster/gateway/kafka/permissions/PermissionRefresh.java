package io.muster.gateway.kafka.permissions;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * The refresh schedule for cached permissions.
 *
 * @param interval the longest time between refreshes; jitter shortens it by up to a quarter
 * @param random 0 to 1
 */
public record PermissionRefresh(Duration interval, LongSupplier nanoClock, DoubleSupplier random) {
    private static final double JITTER = 0.25;
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);

    /** A schedule on the system clock. */
    public static PermissionRefresh every(Duration interval) {
        return new PermissionRefresh(
                interval, System::nanoTime, () -> ThreadLocalRandom.current().nextDouble());
    }

    long afterAnswer(long nowNanos) {
        return nowNanos + (long) (interval.toNanos() * (1 - JITTER * random.getAsDouble()));
    }

    /** A broker that did not answer is asked again soon, but not by each heartbeat. */
    long afterFailure(long nowNanos) {
        return nowNanos + Math.min(interval.toNanos(), AFTER_FAILURE.toNanos());
    }
}
