package io.muster.node;

import io.muster.runtime.port.Clock;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;

/** The machine's monotonic clock, and a wall clock. */
record SystemClock(InstantSource wall) implements Clock {
    @Override
    public long wallMillis() {
        return wall.millis();
    }

    @Override
    public long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
