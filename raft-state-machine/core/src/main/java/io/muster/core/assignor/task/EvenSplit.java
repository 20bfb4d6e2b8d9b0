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
    EvenSplit(int total, List<MemberSlot> slots, ToIntFunction<MemberSlot> had) {
        settled = new boolean[slots.size()];
        List<MemberSlot> bound = new ArrayList<>();
        for (MemberSlot slot : slots) {
            if (!slot.member.takesNew()) {
                bound.add(slot);
            }
        }
        int left = total;
        int open = slots.size();
        bound.sort(Comparator.comparingInt(had).thenComparingInt(slot -> slot.index));
        for (MemberSlot slot : bound) {
            int limit = had.applyAsInt(slot);
            settled[slot.index] = bound.size() == slots.size() || limit <= left / open;
            if (settled[slot.index] && open > 1) {
                left -= limit;
                open--;
            }
        }
        share = left / open;
        larger = left % open;
    }

    /** Whether the member accepts no new tasks and had no more than its share. */
    boolean isSettled(MemberSlot slot) {
        return settled[slot.index];
    }

    int share() {
        return share;
    }

    /** How many members get one more than the share. */
    int larger() {
        return larger;
    }
}
