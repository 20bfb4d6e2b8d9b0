package io.muster.gateway.channel;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Orders alternatives so that one that hangs costs its timeout once, not in every call. Thread-safe. */
public final class FailureOrder<T> {
    /** Addresses that are gone never answer again, so the oldest failures are dropped. */
    private static final int MAX_FAILURES = 1_000;

    /** Oldest first. */
    @GuardedBy("this")
    private final Set<T> failures = new LinkedHashSet<>();

    /** Keeps the order, but moves those that have failed to the end, the latest last. */
    public synchronized List<T> sort(Collection<T> alternatives) {
        Set<T> sorted = new LinkedHashSet<>(alternatives);
        for (T failed : failures) {
            if (sorted.remove(failed)) {
                sorted.add(failed);
            }
        }
        return new ArrayList<>(sorted);
    }

    public synchronized boolean hasFailed(T alternative) {
        return failures.contains(alternative);
    }

    public synchronized void onFailure(T alternative) {
        failures.remove(alternative);
        failures.add(alternative);
        if (failures.size() > MAX_FAILURES) {
            failures.remove(failures.iterator().next());
        }
    }

    public synchronized void onSuccess(T alternative) {
        failures.remove(alternative);
    }
}
