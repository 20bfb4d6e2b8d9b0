package io.muster.core.value;

/** A delay that doubles with each failure, up to a maximum. It has no state and no jitter. */
public record Backoff(long firstMillis, long maxMillis) {
    /** @param failures in a row; 1 or less gives the first delay */
    public long delayMillis(int failures) {
        int doublings = Math.min(Math.max(1, failures) - 1, Long.numberOfLeadingZeros(firstMillis) - 1);
        return Math.min(firstMillis << doublings, maxMillis);
    }
}
