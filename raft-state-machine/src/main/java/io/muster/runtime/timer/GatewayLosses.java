package io.muster.runtime.timer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Predicate;

/**
 * The times at which members may have lost their gateway without being told. Such a member waits out one request timeout after the
 * other, so its session is extended once (ADR 27). Outlives a leadership, because the leader is often lost with the gateway. Confined to
 * the shard's thread.
 */
public final class GatewayLosses {
    /** At the defaults, this leaves room for four of the Java client's request timeouts. */
    private static final int SESSION_TIMEOUTS = 3;

    private static final int MAX_REMEMBERED = 32;

    private final Deque<Loss> losses = new ArrayDeque<>();

    private volatile Predicate<String> held = groupId -> false;

    private record Loss(long earliestMillis, long noticedMillis) {}

    /** Names the groups whose members cannot find any gateway now (ADR 11 and 32). Any thread may call this one. */
    public void hold(Predicate<String> groupIds) {
        held = groupIds;
    }

    boolean isHeld(String groupId) {
        return held.test(groupId);
    }

    /** Notes a loss between these two times of the monotonic clock. */
    public void add(long earliestMillis, long noticedMillis) {
        if (losses.size() == MAX_REMEMBERED) {
            losses.removeFirst();
        }
        losses.add(new Loss(earliestMillis, noticedMillis));
    }

    /**
     * The earliest end of a session that began at this time. A member that was silent well before a loss gains nothing.
     *
     * @param byHeartbeat false if the session began when a leader loaded the group, so that its member may still be waiting
     */
    long earliestEndMillis(long beganMillis, boolean byHeartbeat, long timeoutMillis) {
        return losses.stream()
                .filter(loss -> beganMillis >= loss.earliestMillis() - timeoutMillis / 3)
                .filter(loss -> !byHeartbeat || beganMillis <= loss.noticedMillis())
                .mapToLong(loss -> loss.noticedMillis() + SESSION_TIMEOUTS * timeoutMillis)
                .max()
                .orElse(Long.MIN_VALUE);
    }
}
