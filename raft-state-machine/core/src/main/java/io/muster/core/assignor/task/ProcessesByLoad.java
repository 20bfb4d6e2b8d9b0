package io.muster.core.assignor.task;

import io.muster.core.assignor.task.MemberSlot.ProcessSlot;
import io.muster.core.assignor.task.RackTags.Location;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Processes by load, kept by location so that a search can pass over all processes of a location at once. */
final class ProcessesByLoad {
    private final List<TreeSet<ProcessSlot>> byLocation = new ArrayList<>();

    /** The least loaded process of each location. */
    private final TreeSet<ProcessSlot> firsts = new TreeSet<>(ProcessSlot.BY_LOAD);

    ProcessesByLoad(int locations) {
        for (int location = 0; location < locations; location++) {
            byLocation.add(new TreeSet<>(ProcessSlot.BY_LOAD));
        }
    }

    /** The process must have members that take new tasks, and its load must not change while it is here. */
    void add(ProcessSlot process) {
        TreeSet<ProcessSlot> peers = byLocation.get(process.location.index);
        ProcessSlot first = peers.isEmpty() ? null : peers.first();
        peers.add(process);
        if (peers.first() == process) {
            if (first != null) {
                firsts.remove(first);
            }
            firsts.add(process);
        }
    }

    /** Returns whether the process was here. */
    boolean remove(ProcessSlot process) {
        TreeSet<ProcessSlot> peers = byLocation.get(process.location.index);
        if (peers.isEmpty() || peers.first() != process) {
            return peers.remove(process);
        }
        peers.pollFirst();
        firsts.remove(process);
        if (!peers.isEmpty()) {
            firsts.add(peers.first());
        }
        return true;
    }

    int leastLoad() {
        return firsts.isEmpty()
                ? Integer.MAX_VALUE
                : firsts.first().eligibleMembers().first().load;
    }

    Optional<ProcessSlot> first() {
        return firsts.isEmpty() ? Optional.empty() : Optional.of(firsts.first());
    }

    /** The least loaded process that passes both tests; the second should fail only a few. */
    Optional<ProcessSlot> first(Predicate<Location> where, Predicate<ProcessSlot> eligible) {
        ProcessSlot best = null;
        for (ProcessSlot first : firsts) {
            if (best != null && ProcessSlot.BY_LOAD.compare(best, first) < 0) {
                break;
            }
            ProcessSlot found = where.test(first.location) ? firstOf(first.location, eligible) : null;
            if (found != null && (best == null || ProcessSlot.BY_LOAD.compare(found, best) < 0)) {
                best = found;
            }
        }
        return Optional.ofNullable(best);
    }

    private @Nullable ProcessSlot firstOf(Location location, Predicate<ProcessSlot> eligible) {
        for (ProcessSlot process : byLocation.get(location.index)) {
            if (eligible.test(process)) {
                return process;
            }
        }
        return null;
    }
}
