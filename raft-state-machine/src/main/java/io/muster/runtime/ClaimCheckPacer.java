package io.muster.runtime;

/**
 * Keeps a new leader's fences behind the first heartbeats (ADR 6). A few loaded groups check their claims at once; in a
 * burst the others wait, and then go one after the other. Confined to the shard's thread.
 */
final class ClaimCheckPacer {
    static final int MAX_IMMEDIATE = 16;
    static final long PAUSE_MILLIS = 5_000;
    static final long GAP_MILLIS = 16;

    private long burstEndsMillis = Long.MIN_VALUE;
    private int inBurst;

    /** How long the claim of a group that is loaded now should wait, in milliseconds. */
    long nextDelayMillis(long nowMillis) {
        inBurst = nowMillis < burstEndsMillis ? inBurst + 1 : 1;
        burstEndsMillis = Math.max(burstEndsMillis + GAP_MILLIS, nowMillis + PAUSE_MILLIS);
        return inBurst <= MAX_IMMEDIATE ? 0 : burstEndsMillis - nowMillis;
    }
}
