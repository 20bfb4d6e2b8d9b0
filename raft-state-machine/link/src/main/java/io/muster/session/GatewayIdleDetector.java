package io.muster.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.support.Timers;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long a remote gateway has sent nothing. A stopped process keeps its connections, and gRPC's pings take 13 s to notice it.
 * The time is counted in ticks of this node, so a pause of the node blames no gateway. Thread-safe.
 */
public final class GatewayIdleDetector implements AutoCloseable {
    static final long TICK_MILLIS = 125;

    /** 625 to 750 ms: a ping is overdue. That is less than an election timeout, so a new leader knows it of its predecessor's gateway. */
    static final int IDLE_TICKS = 6;

    /** 5 s. */
    static final int LOST_TICKS = 40;

    private final Timers timer;
    private final Runnable whenLost;
    private final AtomicInteger ticks = new AtomicInteger();

    @GuardedBy("this")
    private @Nullable Future<?> ticking;

    @GuardedBy("this")
    private boolean closed;

    GatewayIdleDetector(Timers timer, Runnable whenLost) {
        this.timer = timer;
        this.whenLost = whenLost;
    }

    /** Begins to measure, because the gateway has shown that it sends something every {@link GatewayPresence#INTERVAL}. */
    public synchronized void expectPings() {
        if (ticking == null && !closed) {
            ticking = timer.every(TICK_MILLIS, this::tick);
        }
    }

    /** Resets the idle time. */
    public void onFrame() {
        ticks.set(0);
    }

    /** See {@link ConnectedGateway#isIdle}. */
    public boolean isIdle() {
        return ticks.get() >= IDLE_TICKS;
    }

    /** See {@link ConnectedGateway#isLost}. */
    public boolean isLost() {
        return ticks.get() >= LOST_TICKS;
    }

    private void tick() {
        if (ticks.incrementAndGet() % LOST_TICKS == 0) {
            whenLost.run();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (ticking != null) {
            ticking.cancel(false);
        }
    }
}
