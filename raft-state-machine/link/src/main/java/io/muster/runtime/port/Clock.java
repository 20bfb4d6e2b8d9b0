package io.muster.runtime.port;

/** The time as the runtime sees it; virtual in the simulation. */
public interface Clock {
    /** Milliseconds since 1970; may jump. For display. */
    long wallMillis();

    /** Milliseconds from an arbitrary origin; never goes back. For timeouts and comparisons. */
    long monotonicMillis();
}
