package io.muster.cluster.simulation.machine;

import io.muster.cluster.simulation.SimulatedCluster;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/** One direction of a TCP connection: everything arrives, in order, a little later, after a stall, or when a cut heals. */
public final class Pipe {
    private static final int MAX_LATENCY_MILLIS = 4;

    private final VirtualTime time;
    private final Executor receiver;
    private final Links links;
    private final BooleanSupplier isCut;
    private final Deque<Runnable> held = new ArrayDeque<>();
    private long lastArrival;

    public Pipe(SimulatedCluster cluster, String from, String to, Executor receiver) {
        this.time = cluster.time();
        this.links = cluster.links();
        // The handshake needs both directions.
        this.isCut = links.worksBothWays(from, to) ? () -> links.isCut(from, to) : () -> !links.worksBothWays(from, to);
        this.receiver = receiver;
    }

    public void send(Runnable delivery) {
        lastArrival = Math.max(lastArrival, time.now() + 1 + time.pick(MAX_LATENCY_MILLIS));
        time.after(lastArrival - time.now(), () -> arrive(delivery));
    }

    private void arrive(Runnable delivery) {
        if (isCut.getAsBoolean()) {
            held.add(delivery);
            links.onceHealed(() -> Optional.ofNullable(held.poll()).ifPresent(receiver::execute));
        } else {
            receiver.execute(delivery);
        }
    }

    /** The sender resets the connection, so what a cut has held up never arrives. */
    public void dropHeld() {
        held.clear();
    }

    /** Nothing that is sent from now on arrives within this time. */
    public void stall(long millis) {
        lastArrival = Math.max(lastArrival, time.now() + millis);
    }
}
