package io.muster.gateway.channel;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Lets the simulation poll in place of an event loop. */
public final class DrivenLoopClock {
    private final LoopClock clock;

    public DrivenLoopClock(LongSupplier nanoClock, Duration staleAfter) {
        this.clock = new LoopClock(nanoClock, staleAfter);
    }

    public LoopClock clock() {
        return clock;
    }

    /** @param events handles all sockets that are ready */
    public void poll(Runnable events) {
        clock.beginPoll();
        events.run();
        clock.completePoll();
    }
}
