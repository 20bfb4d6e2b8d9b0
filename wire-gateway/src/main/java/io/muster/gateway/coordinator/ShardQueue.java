package io.muster.gateway.coordinator;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.session.ShardLeadership;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What goes to the leader of one shard. A request goes at once, without a lock, while there is a leader with room and nothing waits
 * before it; else it waits in the order of its number.
 */
final class ShardQueue {
    private static final int MAX_WAITING = 100_000;

    @GuardedBy("this")
    private final SortedMap<Long, PendingRequest> waiting = new TreeMap<>();
    /** Whether a request waits or is just taken from those that wait, so that later ones must not go before it. */
    private volatile boolean anyWaits;

    private volatile @Nullable LeaderRoute route;

    @GuardedBy("this")
    private boolean sending;

    @GuardedBy("this")
    private boolean closed;

    private record LeaderRoute(long term, SessionRequests leader) {}

    private record Outgoing(PendingRequest request, SessionRequests leader) {}

    boolean hasLeader() {
        return route != null;
    }

    boolean hasLeaderThat(Predicate<NodeSession> answers) {
        LeaderRoute known = route;
        return known != null && answers.test(known.leader().session());
    }

    /** 0 if there is no leader. */
    long leaderTerm() {
        LeaderRoute known = route;
        return known == null ? 0 : known.term();
    }

    boolean goesTo(SessionRequests traffic) {
        LeaderRoute known = route;
        return known != null && known.leader() == traffic;
    }

    /** Returns whether the request was taken; if not, nothing was done with it. */
    boolean submit(PendingRequest request) {
        LeaderRoute known = route;
        if (known != null && !anyWaits && known.leader().tryAdd(request)) {
            if (known.equals(route)) {
                send(request, known.leader());
                return true;
            }
            // The leader changed meanwhile: either the request was answered with all that this leader had, or it is
            // still to be sent.
            if (known.leader().remove(request.number()) == null) {
                return true;
            }
        }
        return await(request, MAX_WAITING);
    }

    /** Takes a request once more that its leader has refused; it was counted already. Returns whether it was taken. */
    boolean submitAgain(PendingRequest request) {
        return await(request, Integer.MAX_VALUE);
    }

    private boolean await(PendingRequest request, int maxWaiting) {
        synchronized (this) {
            if (closed || waiting.size() >= maxWaiting) {
                return false;
            }
            waiting.put(request.number(), request);
            anyWaits = true;
        }
        sendWaiting();
        return true;
    }

    /** Takes no more requests, and gives back those that wait. */
    synchronized List<PendingRequest> close() {
        closed = true;
        List<PendingRequest> left = List.copyOf(waiting.values());
        waiting.clear();
        return left;
    }

    /**
     * Sends what waits, as far as there is room. One thread does so at a time, and holds no lock meanwhile: an answer may come before
     * the sending returns.
     */
    void sendWaiting() {
        synchronized (this) {
            if (sending) {
                return;
            }
            sending = true;
        }
        for (Outgoing next = takeFirst(); next != null; next = takeFirst()) {
            send(next.request(), next.leader());
        }
    }

    /** Sends a request that has its place at the leader, unless its client may have repeated it elsewhere (ADR 20). */
    private static void send(PendingRequest request, SessionRequests leader) {
        if (request.isWanted()) {
            leader.session().send(request);
        } else if (leader.remove(request.number()) != null) {
            request.refuse(PendingRequest.STALE);
        }
    }

    /** The first request if it can be sent now; else the sending is over. */
    private synchronized @Nullable Outgoing takeFirst() {
        LeaderRoute known = route;
        PendingRequest first = waiting.isEmpty() ? null : waiting.get(waiting.firstKey());
        if (known == null || first == null || !known.leader().tryAdd(first)) {
            sending = false;
            anyWaits = first != null;
            return null;
        }
        waiting.remove(first.number());
        return new Outgoing(first, known.leader());
    }

    boolean anyWaits() {
        return anyWaits;
    }

    /**
     * Applies a leader announcement.
     *
     * @return the previous leader, if it was replaced without stepping down; otherwise null
     */
    synchronized @Nullable SessionRequests onLeadership(SessionRequests from, ShardLeadership leadership) {
        LeaderRoute known = route;
        if (leadership.here()) {
            if (known != null && leadership.term() < known.term()) {
                return null;
            }
            route = new LeaderRoute(leadership.term(), from);
            return known == null || known.leader() == from ? null : known.leader();
        }
        if (known == null) {
            return null;
        }
        boolean steppedDown = known.leader() == from && leadership.term() >= known.term();
        boolean succeeded = leadership.term() > known.term()
                && !leadership.leaderId().isEmpty()
                && !leadership.leaderId().equals(known.leader().session().nodeId());
        if (steppedDown || succeeded) {
            route = null;
        }
        return null;
    }

    synchronized void onClosed(SessionRequests traffic) {
        if (goesTo(traffic)) {
            route = null;
        }
    }

    /**
     * Refuses what has waited too long: for a leader, or for room at the leader.
     *
     * @param noLeader the message if there is no leader
     */
    void expire(long nowNanos, String noLeader) {
        boolean led;
        List<PendingRequest> expired;
        synchronized (this) {
            led = route != null;
            expired = waiting.values().stream()
                    .filter(request ->
                            nowNanos - (led ? request.deadlineNanos() : request.failoverDeadlineNanos()) >= 0)
                    .toList();
            for (PendingRequest request : expired) {
                waiting.remove(request.number());
            }
            anyWaits = sending || !waiting.isEmpty();
        }
        expired.forEach(request -> request.refuse(led ? "The node is too busy." : noLeader));
    }
}
