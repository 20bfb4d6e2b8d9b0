package io.muster.core.assignor;

import io.muster.core.TaskOffset;
import io.muster.core.assignor.Seat.Host;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The known locations of each task's state. */
final class TaskStates {
    private final @Nullable Seat[] runners;
    private final @Nullable Seat[] mostState;
    private final List<@Nullable List<Host>> ready;

    TaskStates(TaskTable table, List<Seat> seats, List<Host> hosts) {
        runners = new Seat[table.size()];
        mostState = new Seat[table.size()];
        ready = new ArrayList<>(table.size());
        for (int task = 0; task < table.size(); task++) {
            ready.add(null);
        }
        for (Host host : hosts) {
            for (Seat seat : host.seats) {
                table.forEach(seat.member.state().running(), task -> addReady(task, host));
                table.forEach(seat.member.state().caughtUp(), task -> addReady(task, host));
            }
        }
        long[] most = new long[table.size()];
        for (Seat seat : seats) {
            table.forEach(seat.member.state().running(), task -> runners[task] = seat);
            for (TaskOffset offset : seat.member.state().offsets()) {
                int task = table.find(offset.subtopologyId(), offset.partition());
                if (task != TaskTable.NONE && offset.offset() > most[task]) {
                    most[task] = offset.offset();
                    mostState[task] = seat;
                }
            }
        }
    }

    /** Processes are added one after the other, so only the last can be there already. */
    private void addReady(int task, Host host) {
        List<Host> some = ready.get(task);
        if (some == null) {
            some = new ArrayList<>(2);
            ready.set(task, some);
        }
        if (some.isEmpty() || some.get(some.size() - 1) != host) {
            some.add(host);
        }
    }

    /** The member that runs the task now. */
    @Nullable
    Seat runner(int task) {
        return runners[task];
    }

    /** The member that reported the largest sum of offsets for the task, caught up or not. */
    @Nullable
    Seat mostState(int task) {
        return mostState[task];
    }

    /** Whether any process has the task's state within the acceptable lag. */
    boolean isReadySomewhere(int task) {
        return ready.get(task) != null;
    }

    boolean isReady(Host host, int task) {
        List<Host> some = ready.get(task);
        return some != null && some.contains(host);
    }

    /** For each process that is caught up on the task, its least loaded member that accepts new tasks. */
    List<Seat> readySeats(int task) {
        List<Host> some = ready.get(task);
        if (some == null) {
            return List.of();
        }
        List<Seat> seats = new ArrayList<>(some.size());
        for (Host host : some) {
            if (host.hasTakers()) {
                seats.add(host.takers().first());
            }
        }
        return seats;
    }
}
