package io.muster.core.assignor.task;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Splits tasks evenly: all members get equal shares, and the remainder is spread one each. Members that accept no new tasks pass their
 * unused share to the others. If no member accepts new tasks, each keeps its own.
 */
final class EvenSplit {
    private final boolean[] settled;
    private final int share;
    private final int larger;

    /**
     * @param total the tasks to split
     * @param had how many of them a member had, which is its limit if it accepts no new tasks
     */
    EvenSplit(int total, List<Seat> seats, ToIntFunction<Seat> had) {
        settled = new boolean[seats.size()];
        List<Seat> bound = new ArrayList<>();
        for (Seat seat : seats) {
            if (!seat.member.takesNew()) {
                bound.add(seat);
            }
        }
        int left = total;
        int open = seats.size();
        bound.sort(Comparator.comparingInt(had).thenComparingInt(seat -> seat.index));
        for (Seat seat : bound) {
            int limit = had.applyAsInt(seat);
            settled[seat.index] = bound.size() == seats.size() || limit <= left / open;
            if (settled[seat.index] && open > 1) {
                left -= limit;
                open--;
            }
        }
        share = left / open;
        larger = left % open;
    }

    /** Whether the member accepts no new tasks and had no more than its share. */
    boolean isSettled(Seat seat) {
        return settled[seat.index];
    }

    int share() {
        return share;
    }

    /** How many members get one more than the share. */
    int larger() {
        return larger;
    }
}
