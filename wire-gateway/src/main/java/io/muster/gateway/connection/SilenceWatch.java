package io.muster.gateway.connection;

import io.muster.gateway.proxy.BrokerPulse;
import io.muster.gateway.proxy.BrokerSilentException;
import io.muster.gateway.proxy.ClientUpstreamConnection;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a client's replies from waiting forever for a stopped or unreachable broker. Confined to the client's event loop.
 *
 * <p>A broker is silent only if it answers nobody; one slow request is not enough. Requests then get fallback answers where possible,
 * and after a timeout the upstream connection is abandoned. The client's connection stays open, because the client may be unable to
 * authenticate again. Once the broker responds, that connection is closed and the client reconnects.
 */
final class SilenceWatch {
    private static final long LONGEST_STEP_NANOS = Duration.ofSeconds(1).toNanos();

    private final EventLoop loop;
    private final int brokerId;
    private final BrokerPulse pulse;
    private final long patienceNanos;
    private final long stepNanos;
    private final ClientUpstreamConnection upstream;
    private final Runnable broughtBack;
    private boolean armed;
    private boolean givenUp;
    private boolean closed;

    /**
     * @param patience how long a reply waits for a silent broker
     * @param broughtBack called when a broker that was given up answers again
     */
    SilenceWatch(
            EventLoop loop,
            int brokerId,
            BrokerPulse pulse,
            Duration patience,
            ClientUpstreamConnection upstream,
            Runnable broughtBack) {
        this.loop = loop;
        this.brokerId = brokerId;
        this.pulse = pulse;
        this.patienceNanos = patience.toNanos();
        this.stepNanos = Math.min(LONGEST_STEP_NANOS, patienceNanos / 4);
        this.upstream = upstream;
        this.broughtBack = broughtBack;
    }

    /** Something waits for upstream. */
    void waiting() {
        if (!armed && !closed) {
            armed = true;
            var unused = loop.schedule(this::look, stepNanos, TimeUnit.NANOSECONDS);
        }
    }

    /** Whether the connection to the broker was given up. */
    boolean hasGivenUp() {
        return givenUp;
    }

    /** The delay before a fallback answer, because clients retry immediately. */
    Duration step() {
        return Duration.ofNanos(stepNanos);
    }

    void close() {
        closed = true;
    }

    private void look() {
        armed = false;
        if (closed) {
            return;
        }
        if (givenUp) {
            lookForLife();
            return;
        }
        OptionalLong since = upstream.waitingSince();
        if (since.isPresent()) {
            lookAt(since.getAsLong());
            waiting();
        }
    }

    private void lookAt(long sinceNanos) {
        long now = System.nanoTime();
        long waited = now - sinceNanos;
        if (waited < stepNanos) {
            return;
        }
        pulse.ask(brokerId, Duration.ofNanos(stepNanos));
        if (pulse.silentNanos(brokerId) < 2 * stepNanos) {
            return;
        }
        upstream.overdue(now - stepNanos);
        if (waited >= patienceNanos) {
            givenUp = true;
            upstream.giveUp(new BrokerSilentException("broker " + brokerId + " is silent"));
        }
    }

    private void lookForLife() {
        if (pulse.silentNanos(brokerId) == 0) {
            closed = true;
            broughtBack.run();
        } else {
            pulse.ask(brokerId, Duration.ofNanos(stepNanos));
            waiting();
        }
    }
}
