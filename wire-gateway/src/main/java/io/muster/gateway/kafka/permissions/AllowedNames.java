package io.muster.gateway.kafka.permissions;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Caches the resource names that the broker has authorized for one connection, each with its refresh time. Thread-safe. */
final class AllowedNames {
    /** More than any client uses at a time. Beyond this, or without memory, the name checked longest ago is evicted. */
    private static final int MAX_NAMES = 1_000;

    /** What a connection may cache however full the shared memory is. */
    private static final int OWN_BYTES = 2 * 1024;

    private static final int ENTRY_BYTES = 128;

    private final PermissionRefresh refresh;
    private final PermissionMemory shared;

    @GuardedBy("this")
    private final Map<String, Grant> grants = new LinkedHashMap<>(16, 0.75f, true);

    @GuardedBy("this")
    private long bytes;

    @GuardedBy("this")
    private long authentications;

    private record Grant(long atNanos, long refreshAtNanos) {}

    AllowedNames(PermissionRefresh refresh, PermissionMemory shared) {
        this.refresh = refresh;
        this.shared = shared;
    }

    /** Counts re-authentications. Answers requested before the latest one are ignored. */
    synchronized long authentication() {
        return authentications;
    }

    /** The cache state of a name. */
    enum State {
        NOT_ALLOWED,
        ALLOWED,
        /** Allowed, but due for a refresh. */
        ALLOWED_AND_DUE
    }

    /** Looks up a name. The caller must refresh one that is due; it becomes due again soon in case that fails. */
    synchronized State lookUp(String name) {
        Grant grant = grants.get(name);
        if (grant == null) {
            return State.NOT_ALLOWED;
        }
        long now = refresh.nanoClock().getAsLong();
        if (now - grant.refreshAtNanos() < 0) {
            return State.ALLOWED;
        }
        grants.put(name, new Grant(grant.atNanos(), refresh.afterFailure(now)));
        return State.ALLOWED_AND_DUE;
    }

    /** Whether the broker granted the name within the refresh interval. */
    synchronized boolean isFresh(String name) {
        Grant grant = grants.get(name);
        return grant != null
                && refresh.nanoClock().getAsLong() - grant.atNanos()
                        < refresh.interval().toNanos();
    }

    /** The names that are not cached as allowed. */
    synchronized List<String> missing(Collection<String> names) {
        List<String> missing = new ArrayList<>(names);
        missing.removeAll(grants.keySet());
        return missing;
    }

    /** Takes the names that the caller must refresh now. They become due again soon in case that fails. */
    synchronized List<String> takeDue(Collection<String> names) {
        return names.stream()
                .filter(name -> lookUp(name) == State.ALLOWED_AND_DUE)
                .toList();
    }

    /** Caches the broker's answer, unless the client has re-authenticated since {@code askedIn}. */
    synchronized void remember(String name, boolean allowed, long askedIn) {
        if (askedIn != authentications) {
            return;
        }
        if (!allowed) {
            remove(name);
        } else if (grants.containsKey(name) || makeRoomFor(name)) {
            long now = refresh.nanoClock().getAsLong();
            grants.put(name, new Grant(now, refresh.afterAnswer(now)));
        }
    }

    /** Clears the cache because the client is re-authenticating or gone. */
    synchronized void clear() {
        authentications++;
        grants.clear();
        resize(0);
    }

    /** Evicts the names that were checked longest ago, as far as needed. */
    @GuardedBy("this")
    private boolean makeRoomFor(String name) {
        while (grants.size() >= MAX_NAMES || !resize(bytes + bytesOf(name))) {
            if (grants.isEmpty()) {
                return false;
            }
            remove(grants.keySet().iterator().next());
        }
        return true;
    }

    @GuardedBy("this")
    private void remove(String name) {
        if (grants.remove(name) != null) {
            resize(bytes - bytesOf(name));
        }
    }

    /** False, with nothing changed, if the shared memory has no room. */
    @GuardedBy("this")
    private boolean resize(long now) {
        long more = Math.max(0, now - OWN_BYTES) - Math.max(0, bytes - OWN_BYTES);
        if (more > 0 && !shared.tryReserve(more)) {
            return false;
        }
        if (more < 0) {
            shared.release(-more);
        }
        bytes = now;
        return true;
    }

    private static int bytesOf(String name) {
        return ENTRY_BYTES + Character.BYTES * name.length();
    }
}
