package io.muster.core.assignor;

import io.muster.core.assignor.Seat.Host;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Places the standbys of stateful tasks after the active tasks. In order of priority: no two copies of a task share a process; copies
 * differ in the configured client tags (KIP-708, KIP-925); copies stay where they are; loads are even.
 */
final class StandbyPlacement {
    private final TaskPlan plan;
    private final TaskHistory before;
    private final int copies;

    private final StateElsewhere state;

    /** The members whose process has some state of a task, though they had no standby copy of it in the last target. */
    interface StateElsewhere {
        List<Seat> of(int task);
    }

    StandbyPlacement(TaskPlan plan, TaskHistory before, TaskAssignor.Copies copies, StateElsewhere state) {
        this.plan = plan;
        this.before = before;
        this.copies = copies.standbys();

        this.state = state;
    }

    void place() {
        if (copies == 0) {
            return;
        }
        int[] lacking = new int[plan.table.size()];
        for (int task : plan.table.byPartition()) {
            if (plan.table.isStateful(task)) {
                lacking[task] = copies - keep(task);
            }
        }
        for (int task = 0; task < lacking.length; task++) {
            fill(task, lacking[task]);
        }
        while (level()) {
            // each pass makes loads more even
        }
    }

    /** Keeps a copy in place if no other process has more diverse tags, or if it is about to become active; returns how many were kept. */
    private int keep(int task) {
        List<Seat> had = new ArrayList<>(before.standbys(task));
        Seat next = plan.runsElsewhere(task) ? plan.owner(task) : null;
        int kept = 0;
        if (next != null && had.remove(next) && !plan.hasCopy(next.host, task)) {
            plan.giveStandby(next, task);
            kept++;
        }
        while (kept < copies && !had.isEmpty()) {
            Seat best = best(had, task);
            had.remove(best);
            if (!plan.hasCopy(best.host, task)
                    && difference(best.host, task) >= plan.tags.bestDifference(plan.holders(task))) {
                plan.giveStandby(best, task);
                kept++;
            }
        }
        return kept;
    }

    private Seat best(List<Seat> some, int task) {
        return some.size() == 1
                ? some.get(0)
                : some.stream()
                        .max(Comparator.<Seat>comparingInt(seat -> difference(seat.host, task))
                                .thenComparingInt(seat -> -seat.index))
                        .orElseThrow();
    }

    private void fill(int task, int lacking) {
        for (int copy = 0; copy < lacking; copy++) {
            List<Host> holders = plan.holders(task);
            int best = plan.tags.bestDifference(holders);
            Optional<Seat> place =
                    withState(task, holders, best).or(() -> plan.leastLoadedWithout(task, holders, best));
            if (place.isEmpty()) {
                return;
            }
            plan.giveStandby(place.get(), task);
        }
    }

    /** A member whose process has the task's state, unless another process has more diverse tags. */
    private Optional<Seat> withState(int task, List<Host> holders, int bestDifference) {
        return state.of(task).stream()
                .filter(seat -> seat.member.takesNew()
                        && !plan.hasCopy(seat.host, task)
                        && plan.tags.difference(seat.host.location, holders) >= bestDifference)
                .min(Seat.BY_LOAD);
    }

    /** In how many tags the process differs from all that have a copy of the task. */
    private int difference(Host host, int task) {
        return plan.tags.difference(host.location, plan.holders(task));
    }

    /** Moves copies to members with at least two fewer; returns false if no move improves the balance. */
    private boolean level() {
        boolean moved = false;
        for (int task = plan.table.size() - 1; task >= 0; task--) {
            Seat[] places = plan.standbys(task);
            for (int place = 0; place < places.length; place++) {
                moved |= level(task, place, places[place]);
            }
        }
        return moved;
    }

    private boolean level(int task, int place, Seat from) {
        boolean isAboutToRun = plan.runsElsewhere(task) && from == plan.owner(task);
        if (isAboutToRun
                || plan.leastLoaded()
                        .filter(least -> from.load >= least.load + 2)
                        .isEmpty()) {
            return false;
        }
        List<Host> others = plan.holders(task);
        others.removeIf(other -> other == from.host);
        Optional<Seat> to = plan.leastLoadedWithout(task, others, plan.tags.difference(from.host.location, others));
        if (to.isEmpty() || from.load < to.get().load + 2) {
            return false;
        }
        plan.moveStandby(task, place, to.get());
        return true;
    }
}
