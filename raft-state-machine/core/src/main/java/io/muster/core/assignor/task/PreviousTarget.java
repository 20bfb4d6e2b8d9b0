package io.muster.core.assignor.task;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Who had which task in the last target. */
final class PreviousTarget {
    private final @Nullable MemberSlot[] active;
    private final List<@Nullable List<MemberSlot>> standbys;
    private final @Nullable MemberSlot[] warmup;

    PreviousTarget(TaskTable table, List<MemberSlot> slots) {
        active = new MemberSlot[table.size()];
        warmup = new MemberSlot[table.size()];
        standbys = new ArrayList<>(Collections.nCopies(table.size(), null));
        for (MemberSlot slot : slots) {
            table.forEach(slot.member.previous().active(), task -> active[task] = slot);
            table.forEach(slot.member.previous().warmup(), task -> warmup[task] = slot);
            table.forEach(slot.member.previous().standby(), task -> addStandby(task, slot));
        }
    }

    private void addStandby(int task, MemberSlot slot) {
        List<MemberSlot> some = standbys.get(task);
        if (some == null) {
            some = new ArrayList<>(2);
            standbys.set(task, some);
        }
        some.add(slot);
    }

    @Nullable
    MemberSlot active(int task) {
        return active[task];
    }

    @Nullable
    MemberSlot warmup(int task) {
        return warmup[task];
    }

    /** Members that had a standby copy, in the order of their ids. */
    List<MemberSlot> standbys(int task) {
        List<MemberSlot> some = standbys.get(task);
        return some == null ? List.of() : some;
    }
}
