package io.muster.gateway.coordinator;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What was sent by one session and is not answered, and how much more may be. Any thread; no lock. */
final class SessionRequests {
    /** A search for overdue requests is followed by a pause of so much for each thousand that it has visited. */
    private static final long SEARCH_PAUSE_NANOS = 20_000_000;

    private final NodeSession session;
    private final int maxInFlight;
    private final AtomicInteger slots = new AtomicInteger();
    private final Map<Long, PendingRequest> inFlight = new ConcurrentHashMap<>();

    private volatile long searchedNanos;

    SessionRequests(NodeSession session, int maxInFlight) {
        this.session = session;
        this.maxInFlight = maxInFlight;
    }

    NodeSession session() {
        return session;
    }

    /** Takes a place for a request if the session has one; {@link #remove} gives it back. */
    boolean tryAdd(PendingRequest request) {
        if (!session.isReady()) {
            return false;
        }
        if (slots.incrementAndGet() > maxInFlight) {
            slots.decrementAndGet();
            return false;
        }
        inFlight.put(request.number(), request);
        return true;
    }

    /** The request of this number, which is in flight no longer; null if it was not. */
    @Nullable
    PendingRequest remove(long number) {
        PendingRequest request = inFlight.remove(number);
        if (request != null) {
            slots.decrementAndGet();
        }
        return request;
    }

    /** Removes and returns the requests whose deadline has passed, a little later if there are thousands. */
    List<PendingRequest> removeOverdue(long nowNanos) {
        if (Math.abs(nowNanos - searchedNanos) < slots.get() / 1_000 * SEARCH_PAUSE_NANOS) {
            return List.of();
        }
        searchedNanos = nowNanos;
        return removeIf(request -> nowNanos - request.deadlineNanos() >= 0);
    }

    /** Removes and returns the requests that match, the oldest first. */
    List<PendingRequest> removeIf(Predicate<PendingRequest> matches) {
        return inFlight.values().stream()
                .filter(request -> matches.test(request) && remove(request.number()) != null)
                .sorted(Comparator.comparingLong(PendingRequest::number))
                .toList();
    }
}
