package io.muster.runtime.timer;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The times at which members may have lost their gateway without being told. Such a member waits out one request timeout after the
 * other, so its session is extended once (ADR 27). Outlives a leadership, because the leader is often lost with the gateway. Confined to
 * the shard's thread.
 */
public final class GatewayLosses {
    /** In session timeouts. At the defaults, the whole leaves room for four of the Java client's request timeouts. */
    private static final int EXTENSION = 2;

    /** A new leader may start its members' sessions this long after the loss was noticed. */
    private static final long FAILOVER_MILLIS = 5_000;

    private static final int MAX_REMEMBERED = 32;

    private final Deque<Loss> losses = new ArrayDeque<>();

    private record Loss(long earliestMillis, long noticedMillis) {}

    /** Notes a loss between these two times of the monotonic clock. */
    public void add(long earliestMillis, long noticedMillis) {
        if (losses.size() == MAX_REMEMBERED) {
            losses.removeFirst();
        }
        losses.add(new Loss(earliestMillis, noticedMillis));
    }

    /** What is added to a session that was last renewed at this time. A member that was silent well before a loss gets nothing. */
    long extensionMillis(long renewedMillis, long timeoutMillis) {
        boolean affected = losses.stream()
                .anyMatch(loss -> renewedMillis >= loss.earliestMillis() - timeoutMillis / 3
                        && renewedMillis <= loss.noticedMillis() + FAILOVER_MILLIS);
        return affected ? EXTENSION * timeoutMillis : 0;
    }
}
