package io.muster.gateway.connection;

import io.muster.gateway.channel.ReadGate;
import io.muster.gateway.channel.ReadGate.PauseReason;

/** Reads from a client only while upstream is writable and the client's in-flight requests are below the limit. */
final class BackPressure {
    private final ReadGate gate;
    private final int maxInFlight;
    private boolean full;

    BackPressure(ReadGate gate, int maxInFlight) {
        this.gate = gate;
        this.maxInFlight = maxInFlight;
    }

    void onUpstreamWritable(boolean writable) {
        gate.setPaused(PauseReason.UPSTREAM_FULL, !writable);
    }

    /** Pauses at the limit and resumes at half of it. */
    void onInFlight(int requests) {
        full = full ? requests > maxInFlight / 2 : requests >= maxInFlight;
        gate.setPaused(PauseReason.TOO_MANY_REQUESTS, full);
    }
}
