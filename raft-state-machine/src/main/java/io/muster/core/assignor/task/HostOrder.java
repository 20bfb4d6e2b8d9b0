package io.muster.core.assignor.task;

import io.muster.core.assignor.task.RackTags.Location;
import io.muster.core.assignor.task.Seat.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Processes by load, kept by location so that a search can pass over all processes of a location at once. */
final class HostOrder {
    private final List<TreeSet<Host>> byLocation = new ArrayList<>();

    /** The least loaded process of each location. */
    private final TreeSet<Host> firsts = new TreeSet<>(Host.BY_LOAD);

    HostOrder(int locations) {
        for (int location = 0; location < locations; location++) {
            byLocation.add(new TreeSet<>(Host.BY_LOAD));
        }
    }

    /** The process must have members that take new tasks, and its load must not change while it is here. */
    void add(Host host) {
        TreeSet<Host> peers = byLocation.get(host.location.index);
        Host first = peers.isEmpty() ? null : peers.first();
        peers.add(host);
        if (peers.first() == host) {
            if (first != null) {
                firsts.remove(first);
            }
            firsts.add(host);
        }
    }

    /** Returns whether the process was here. */
    boolean remove(Host host) {
        TreeSet<Host> peers = byLocation.get(host.location.index);
        if (peers.isEmpty() || peers.first() != host) {
            return peers.remove(host);
        }
        peers.pollFirst();
        firsts.remove(host);
        if (!peers.isEmpty()) {
            firsts.add(peers.first());
        }
        return true;
    }

    int leastLoad() {
        return firsts.isEmpty() ? Integer.MAX_VALUE : firsts.first().takers().first().load;
    }

    Optional<Host> first() {
        return firsts.isEmpty() ? Optional.empty() : Optional.of(firsts.first());
    }

    /** The least loaded process that passes both tests; the second should fail only a few. */
    Optional<Host> first(Predicate<Location> where, Predicate<Host> eligible) {
        Host best = null;
        for (Host first : firsts) {
            if (best != null && Host.BY_LOAD.compare(best, first) < 0) {
                break;
            }
            Host found = where.test(first.location) ? firstOf(first.location, eligible) : null;
            if (found != null && (best == null || Host.BY_LOAD.compare(found, best) < 0)) {
                best = found;
            }
        }
        return Optional.ofNullable(best);
    }

    private @Nullable Host firstOf(Location location, Predicate<Host> eligible) {
        for (Host host : byLocation.get(location.index)) {
            if (eligible.test(host)) {
                return host;
            }
        }
        return null;
    }
}
