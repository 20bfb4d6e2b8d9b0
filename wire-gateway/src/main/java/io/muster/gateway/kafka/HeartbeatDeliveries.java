package io.muster.gateway.kafka;

import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.MemberHeartbeat.Delivery;
import io.muster.core.message.MemberRequest.Connection;
import io.muster.gateway.message.ClientSoftware;
import io.muster.gateway.message.ClientTrait;
import java.util.concurrent.TimeUnit;

/**
 * Tells the coordinator how short a heartbeat interval the client of one connection can bear (ADR 28). The Java client spins while a
 * response takes longer than its interval. Wherever the delay is, the next heartbeat then comes late, so a connection whose heartbeats are
 * late gets the configured interval for a while. All times are the deadlines of requests. Confined to the connection's thread.
 */
public final class HeartbeatDeliveries {
    /** Kafka's default. The leader holds a response for up to 3 s. */
    private static final int USUAL_INTERVAL_MILLIS = 5_000;

    /** A heartbeat is late only by what it takes beyond its interval and this. The Java client's back-off alone is about 100 ms. */
    private static final int TOLERANCE_MILLIS = 200;

    /** Lateness adds up to this limit, and a twentieth of the time that passes is forgiven. */
    private static final int MAX_LATE_MILLIS = 750;

    private static final int FORGIVEN_ONE_IN = 20;
    private static final long PAUSE_MILLIS = 30_000;

    private boolean isFirst = true;
    private boolean afterJoin;
    private long lastNanos;
    private long lateMillis;
    private long pauseLeftMillis;
    private long noticeDueInMillis;

    /** Of the last response; 0 before the first. */
    private int intervalMillis;

    /** How to deliver the connection's next heartbeat. */
    public Delivery next(ClientSoftware software, int memberEpoch, long deadlineNanos) {
        boolean timesOut = software.has(ClientTrait.TIMES_OUT_AFTER_INTERVAL);
        boolean mayHaveTimedOut = timesOut && intervalMillis == 0 && memberEpoch > 0;
        boolean joins = memberEpoch == MemberHeartbeat.JOIN_EPOCH;
        if (!isFirst) {
            // A join comes when it likes, and may wait for the brokers.
            pass(TimeUnit.NANOSECONDS.toMillis(deadlineNanos - lastNanos), intervalMillis > 0 && !joins && !afterJoin);
        }
        if (mayHaveTimedOut) {
            pauseLeftMillis = PAUSE_MILLIS;
        }
        isFirst = false;
        afterJoin = joins;
        lastNanos = deadlineNanos;
        return new Delivery(Connection.UNKNOWN, mayHaveTimedOut, minIntervalMillis(software));
    }

    /** Notes the interval that a response names. */
    public void onInterval(int millis) {
        intervalMillis = millis;
    }

    /** Whether the response may carry a status that the client only logs. If so, the next one is due after the usual interval. */
    public boolean takeNotice() {
        if (noticeDueInMillis > 0) {
            return false;
        }
        noticeDueInMillis = USUAL_INTERVAL_MILLIS - TOLERANCE_MILLIS;
        return true;
    }

    private void pass(long millis, boolean followsInterval) {
        pauseLeftMillis -= millis;
        noticeDueInMillis -= millis;
        lateMillis = Math.max(0, lateMillis - millis / FORGIVEN_ONE_IN);
        if (followsInterval) {
            lateMillis += Math.max(0, millis - intervalMillis - TOLERANCE_MILLIS);
        }
        if (lateMillis > MAX_LATE_MILLIS) {
            lateMillis = 0;
            pauseLeftMillis = PAUSE_MILLIS;
        }
    }

    private int minIntervalMillis(ClientSoftware software) {
        if (software.has(ClientTrait.TAKES_SHORT_INTERVALS)) {
            return pauseLeftMillis > 0 ? Delivery.PROMPT : Delivery.SHORTEST;
        }
        boolean mayTimeOut = software.has(ClientTrait.TIMES_OUT_AFTER_INTERVAL)
                && (intervalMillis < USUAL_INTERVAL_MILLIS || pauseLeftMillis > 0);
        return mayTimeOut ? Delivery.PROMPT : 0;
    }
}
