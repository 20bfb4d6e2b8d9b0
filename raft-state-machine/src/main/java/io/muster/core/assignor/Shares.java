package io.muster.core.assignor;

import java.util.List;

/** Tracks which members have not yet used up their even share of tasks. */
final class Shares {
    private final EvenSplit split;
    private int larger;

    /** Starts from the loads that the seats have already. */
    Shares(EvenSplit split, List<Seat> seats) {
        this.split = split;
        larger = split.larger();
        for (Seat seat : seats) {
            if (!split.isSettled(seat) && seat.load > split.share()) {
                larger--;
            }
        }
    }

    /** Whether the member may take one more task. */
    boolean isLeft(Seat seat) {
        return split.isSettled(seat) || seat.load < split.share() || (seat.load == split.share() && larger > 0);
    }

    /** Records that the member is about to get one more task. */
    void take(Seat seat) {
        if (!split.isSettled(seat) && seat.load == split.share()) {
            larger--;
        }
    }
}
