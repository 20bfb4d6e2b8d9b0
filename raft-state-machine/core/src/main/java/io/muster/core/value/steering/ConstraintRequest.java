package io.muster.core.value.steering;

/**
 * Who asks for a constraint, and for how long.
 *
 * @param durationMillis 0 for no limit
 * @param note may be empty
 */
public record ConstraintRequest(String setBy, long durationMillis, String note) {
    /** The longest limit. */
    public static final long MAX_MILLIS = 30L * 24 * 3_600_000;
}
