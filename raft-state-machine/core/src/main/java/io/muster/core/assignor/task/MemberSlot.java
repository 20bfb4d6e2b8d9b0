package io.muster.core.assignor.task;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A Streams member while tasks are being assigned. */
final class MemberSlot {
    /** Orders by load, then by member id. */
    static final Comparator<MemberSlot> BY_LOAD =
            Comparator.<MemberSlot>comparingInt(slot -> slot.load).thenComparingInt(slot -> slot.index);

    /** Place in the order of member ids, from 0. */
    final int index;

    final String memberId;
    final TaskAssignor.Member member;
    final ProcessSlot process;

    /** The tasks and copies that it got so far. */
    int load;

    MemberSlot(int index, String memberId, TaskAssignor.Member member, ProcessSlot process) {
        this.index = index;
        this.memberId = memberId;
        this.member = member;
        this.process = process;
        process.join(this);
    }

    /** A process and the combined load of its members. */
    static final class ProcessSlot {
        /** A member's load comes first, so that no member gets more than its share; then that of its process. */
        static final Comparator<ProcessSlot> BY_LOAD = (one, other) -> {
            MemberSlot mine = one.eligibleMembers().first();
            MemberSlot its = other.eligibleMembers().first();
            if (mine.load != its.load) {
                return Integer.compare(mine.load, its.load);
            }
            int byShare = Long.compare((long) one.load * other.members.size(), (long) other.load * one.members.size());
            return byShare != 0 ? byShare : Integer.compare(mine.index, its.index);
        };

        /** Place among the processes, from 0. */
        final int index;

        final List<MemberSlot> members = new ArrayList<>();
        final RackTags.Location location;
        int load;
        private boolean hasEligibleMembers;
        /** Built on first use. */
        private @Nullable TreeSet<MemberSlot> eligibleByLoad;

        ProcessSlot(int index, RackTags.Location location) {
            this.index = index;
            this.location = location;
        }

        private void join(MemberSlot slot) {
            members.add(slot);
            hasEligibleMembers |= slot.member.takesNew();
        }

        /** Whether any of its members takes new tasks. */
        boolean hasEligibleMembers() {
            return hasEligibleMembers;
        }

        /** Its members that take new tasks, the least loaded first. */
        SortedSet<MemberSlot> eligibleMembers() {
            TreeSet<MemberSlot> ordered = eligibleByLoad;
            if (ordered == null) {
                ordered = new TreeSet<>(MemberSlot.BY_LOAD);
                for (MemberSlot slot : members) {
                    if (slot.member.takesNew()) {
                        ordered.add(slot);
                    }
                }
                eligibleByLoad = ordered;
            }
            return ordered;
        }

        /** Changes the load of one of its members. */
        void shift(MemberSlot slot, int by) {
            TreeSet<MemberSlot> ordered = slot.member.takesNew() ? eligibleByLoad : null;
            if (ordered != null) {
                ordered.remove(slot);
            }
            slot.load += by;
            load += by;
            if (ordered != null) {
                ordered.add(slot);
            }
        }
    }
}
