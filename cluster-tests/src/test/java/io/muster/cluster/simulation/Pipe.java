package io.muster.cluster.simulation;

import java.util.concurrent.Executor;

/** One direction of a TCP connection: everything arrives, in order, a little later or after a stall. */
final class Pipe {
    private static final int MAX_LATENCY_MILLIS = 4;

    private final VirtualTime time;
    private final Executor receiver;
    private long lastArrival;

    Pipe(VirtualTime time, Executor receiver) {
        this.time = time;
        this.receiver = receiver;
    }

    void send(Runnable delivery) {
        lastArrival = Math.max(lastArrival, time.now() + 1 + time.pick(MAX_LATENCY_MILLIS));
        time.after(lastArrival - time.now(), () -> receiver.execute(delivery));
    }

    /** Nothing that is sent from now on arrives within this time. */
    void stall(long millis) {
        lastArrival = Math.max(lastArrival, time.now() + millis);
    }
}
