package io.muster.cluster.simulation.gateway;

import io.muster.gateway.channel.DrivenLoopClock;
import io.muster.gateway.kafka.order.ConnectionIds;
import io.muster.gateway.kafka.order.ConnectionThread;
import io.muster.support.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;

/** A gateway's event loop. It tells the product's clock of each poll, so that this can notice a pause. */
public final class SimulatedLoop implements ConnectionThread {
    private static final long TICK_MILLIS = 100;

    private final Executor process;
    private final Timers timers;
    private final String idPrefix;
    private final ConnectionIds connectionIds;
    private final DrivenLoopClock clock;
    private final Deque<Runnable> readySockets = new ArrayDeque<>();
    private boolean running;
    private int lastId;

    SimulatedLoop(Executor process, Timers timers, String idPrefix, Duration staleAfter) {
        this.process = process;
        this.timers = timers;
        this.idPrefix = idPrefix;
        this.connectionIds = new ConnectionIds(idPrefix, timers::nanoTime);
        this.clock = new DrivenLoopClock(timers::nanoTime, staleAfter);
        timers.every(TICK_MILLIS, this::poll);
    }

    DrivenLoopClock clock() {
        return clock;
    }

    /** Something has arrived on a socket. The next poll handles it. */
    public void onReadable(Runnable event) {
        readySockets.add(event);
        process.execute(this::poll);
    }

    private void poll() {
        run(() -> clock.poll(() -> {
            while (!readySockets.isEmpty()) {
                readySockets.remove().run();
            }
        }));
    }

    private void run(Runnable task) {
        running = true;
        task.run();
        running = false;
    }

    @Override
    public void execute(Runnable task) {
        if (running) {
            task.run();
        } else {
            timers.after(0, () -> run(task));
        }
    }

    @Override
    public Runnable schedule(Duration delay, Runnable task) {
        Future<?> scheduled = timers.after(delay.toMillis(), () -> run(task));
        return () -> scheduled.cancel(false);
    }

    @Override
    public long nanoTime() {
        return timers.nanoTime();
    }

    @Override
    public String newId() {
        return idPrefix + "-" + ++lastId;
    }

    @Override
    public String newConnectionId() {
        return connectionIds.next();
    }
}
