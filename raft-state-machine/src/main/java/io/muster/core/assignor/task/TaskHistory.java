package io.muster.core.assignor.task;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Who had which task in the last target. */
final class TaskHistory {
    private final @Nullable Seat[] active;
    private final List<@Nullable List<Seat>> standbys;
    private final @Nullable Seat[] warmup;

    TaskHistory(TaskTable table, List<Seat> seats) {
        active = new Seat[table.size()];
        warmup = new Seat[table.size()];
        standbys = new ArrayList<>(table.size());
        for (int task = 0; task < table.size(); task++) {
            standbys.add(null);
        }
        for (Seat seat : seats) {
            table.forEach(seat.member.previous().active(), task -> active[task] = seat);
            table.forEach(seat.member.previous().warmup(), task -> warmup[task] = seat);
            table.forEach(seat.member.previous().standby(), task -> addStandby(task, seat));
        }
    }

    private void addStandby(int task, Seat seat) {
        List<Seat> some = standbys.get(task);
        if (some == null) {
            some = new ArrayList<>(2);
            standbys.set(task, some);
        }
        some.add(seat);
    }

    @Nullable
    Seat active(int task) {
        return active[task];
    }

    @Nullable
    Seat warmup(int task) {
        return warmup[task];
    }

    /** Members that had a standby copy, in the order of their ids. */
    List<Seat> standbys(int task) {
        List<Seat> some = standbys.get(task);
        return some == null ? List.of() : some;
    }
}
