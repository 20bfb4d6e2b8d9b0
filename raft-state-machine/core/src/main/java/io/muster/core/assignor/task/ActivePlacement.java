package io.muster.core.assignor.task;

import io.muster.core.assignor.task.CheapestMatching.Bin;
import io.muster.core.assignor.task.MemberSlot.ProcessSlot;
import io.muster.core.assignor.task.TaskCopies.Copy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Places active tasks. In order of priority: shares are even; the fewest tasks leave their member; the least state is restored.
 *
 * <p>A member within its share keeps all its tasks. One matching then decides both which tasks the other members give up, and which
 * process gets each task that is free. What no process with room has state for goes to the least loaded members.
 */
final class ActivePlacement {
    /** What it costs to start a task in a process, beyond the state to restore. */
    interface Surcharge {
        Surcharge NONE = (task, copy) -> 0;

        /** @param copy null if the process has none */
        long of(int task, @Nullable Copy copy);
    }

    /** Room for tasks: a member that has more than its share and keeps some, or the other members of a process. */
    private record Room(ProcessSlot process, @Nullable MemberSlot keeper) {}

    private record Candidate(int task, CheapestMatching<Room>.Item item) {}

    private record Move(int task, ProcessSlot to) {}

    private final TaskPlan plan;
    private final TaskCopies copies;
    private final int[] tasks;
    private final @Nullable MemberSlot[] homes;

    /** By member: its load if it kept all its tasks. */
    private final int[] had;

    private final EvenSplit split;

    /**
     * @param filter the tasks to place; they add to the loads that the members have already
     * @param home the member that has a task and should keep it, if any
     */
    ActivePlacement(TaskPlan plan, TaskCopies copies, IntPredicate filter, IntFunction<@Nullable MemberSlot> home) {
        this.plan = plan;
        this.copies = copies;
        tasks = Arrays.stream(plan.table.byPartition()).filter(filter).toArray();
        homes = new MemberSlot[plan.table.size()];
        had = plan.members.stream().mapToInt(slot -> slot.load).toArray();
        int total = tasks.length + Arrays.stream(had).sum();
        for (int task : tasks) {
            MemberSlot slot = home.apply(task);
            homes[task] = slot;
            if (slot != null) {
                had[slot.index]++;
            }
        }
        split = new EvenSplit(total, plan.members, slot -> had[slot.index]);
    }

    void place(Surcharge surcharge) {
        for (int task : tasks) {
            MemberSlot home = homes[task];
            if (home != null && !hasSurplus(home)) {
                plan.giveActive(home, task);
            }
        }
        List<Move> moves = new ArrayList<>();
        for (Candidate candidate : match(surcharge)) {
            candidate.item().place().ifPresent(room -> {
                if (room.keeper() != null) {
                    plan.giveActive(room.keeper(), candidate.task());
                } else {
                    moves.add(new Move(candidate.task(), room.process()));
                }
            });
        }
        giveToMembers(moves);
        for (int task : Arrays.stream(tasks).sorted().toArray()) {
            if (plan.owner(task) == null) {
                plan.leastLoaded().ifPresent(slot -> plan.giveActive(slot, task));
            }
        }
    }

    private boolean hasSurplus(MemberSlot slot) {
        return !split.isSettled(slot) && had[slot.index] > split.share();
    }

    private List<Candidate> match(Surcharge surcharge) {
        Rooms rooms = new Rooms();
        List<Candidate> candidates = new ArrayList<>();
        int[] counted = plan.members.stream().mapToInt(slot -> slot.load).toArray();
        for (int task : tasks) {
            MemberSlot home = homes[task];
            if (plan.owner(task) != null || (home == null && copies.of(task).isEmpty())) {
                continue;
            }
            boolean isBeyondShare = home != null && ++counted[home.index] > split.share();
            CheapestMatching<Room>.Item item =
                    rooms.matching.addItem(1 + coldCost(task, isBeyondShare) + surcharge.of(task, null));
            if (home != null) {
                item.allow(rooms.ofMembers.get(home.index), 0);
            }
            for (Copy copy : copies.of(task)) {
                item.allow(
                        rooms.ofProcesses.get(copy.process.index),
                        1 + copies.cost(copy, task) + surcharge.of(task, copy));
            }
            candidates.add(new Candidate(task, item));
        }
        rooms.matching.solve();
        return candidates;
    }

    /**
     * A member gives up its highest partitions, unless others are cheaper to move. Its other stateless tasks count as if they had state,
     * or a new member would get all of them and no part of the state.
     */
    private long coldCost(int task, boolean isBeyondShare) {
        return copies.coldCost(task) / (isBeyondShare && !plan.table.isStateful(task) ? 4 : 1);
    }

    /** The places left in even shares. The remainder goes first to members with a surplus, as each such place saves a move. */
    private final class Rooms {
        final CheapestMatching<Room> matching;
        final List<Bin<Room>> ofMembers = new ArrayList<>();
        final List<Bin<Room>> ofProcesses = new ArrayList<>();

        Rooms() {
            int share = split.share();
            List<MemberSlot> withSurplus = plan.members.stream()
                    .filter(ActivePlacement.this::hasSurplus)
                    .toList();
            int filled =
                    (int) withSurplus.stream().filter(slot -> slot.load > share).count();
            boolean isPlenty = split.larger() >= withSurplus.size();
            matching = new CheapestMatching<>(Math.max(0, split.larger() - (isPlenty ? withSurplus.size() : filled)));
            for (MemberSlot slot : plan.members) {
                int size = Math.max(0, share + (isPlenty ? 1 : 0) - slot.load);
                ofMembers.add(
                        matching.addBin(new Room(slot.process, slot), size, isPlenty || slot.load > share ? 0 : 1));
            }
            for (ProcessSlot process : plan.processes) {
                List<MemberSlot> eligible = process.members.stream()
                        .filter(slot -> slot.member.takesNew() && !hasSurplus(slot))
                        .toList();
                int size = eligible.stream().mapToInt(slot -> share - slot.load).sum();
                ofProcesses.add(matching.addBin(new Room(process, null), size, isPlenty ? eligible.size() : 0));
            }
        }
    }

    /** Within a process, the member that holds the copy comes first: a state store in memory does not survive a change of thread. */
    private void giveToMembers(List<Move> moves) {
        List<Move> others = new ArrayList<>();
        for (Move move : moves) {
            MemberSlot holder = holder(move);
            if (holder != null && holder.load < split.share()) {
                plan.giveActive(holder, move.task());
            } else {
                others.add(move);
            }
        }
        for (Move move : others) {
            MemberSlot holder = holder(move);
            MemberSlot least = move.to().eligibleMembers().first();
            plan.giveActive(holder != null && holder.load == least.load ? holder : least, move.task());
        }
    }

    private @Nullable MemberSlot holder(Move move) {
        Copy copy = copies.find(move.to(), move.task());
        MemberSlot holder = copy == null ? null : copy.holder;
        return holder != null && holder.member.takesNew() ? holder : null;
    }
}
