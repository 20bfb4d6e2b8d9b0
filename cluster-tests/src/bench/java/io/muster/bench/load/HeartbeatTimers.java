package io.muster.bench.load;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.apache.kafka.common.protocol.Errors;

/** Lets members send heartbeats as clients do: at an interval, at once to acknowledge an assignment, and after a backoff on an error. */
final class HeartbeatTimers {
    private static final int SIGNIFICANT_DIGITS = 3;

    private final EventLoop loop;
    private final Duration interval;

    /** Each start has a token of its own, so that a timer from before a stop does nothing. */
    private final Map<LoadMember, Object> running = new HashMap<>();

    private final Set<LoadMember> inFlight = new HashSet<>();
    private final Map<Errors, Integer> errors = new TreeMap<>();

    /** Of the answers since it was last reset. */
    private final Histogram latencyNanos = new Histogram(SIGNIFICANT_DIGITS);

    HeartbeatTimers(EventLoop loop, Duration interval) {
        this.loop = loop;
        this.interval = interval;
    }

    /** The member must be stopped and idle. */
    void start(LoadMember member, Duration delay) {
        Object token = new Object();
        running.put(member, token);
        loop.schedule(delay, () -> heartbeat(member, token));
    }

    void stop(LoadMember member) {
        running.remove(member);
    }

    boolean isIdle(LoadMember member) {
        return !inFlight.contains(member);
    }

    /** How many heartbeats have failed, and why. */
    Map<Errors, Integer> errors() {
        return errors;
    }

    Histogram latencyNanos() {
        return latencyNanos;
    }

    private void heartbeat(LoadMember member, Object token) {
        if (!token.equals(running.get(member))) {
            return;
        }
        inFlight.add(member);
        long sent = System.nanoTime();
        member.heartbeat(error -> {
            latencyNanos.recordValue(System.nanoTime() - sent);
            inFlight.remove(member);
            if (error != Errors.NONE) {
                errors.merge(error, 1, Integer::sum);
                loop.schedule(ClusterClient.RETRY_BACKOFF, () -> heartbeat(member, token));
            } else if (member.hasAcknowledged()) {
                loop.schedule(interval, () -> heartbeat(member, token));
            } else {
                heartbeat(member, token);
            }
        });
    }
}
