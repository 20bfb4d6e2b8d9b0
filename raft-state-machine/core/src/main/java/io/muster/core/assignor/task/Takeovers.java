package io.muster.core.assignor.task;

import io.muster.core.assignor.task.MemberSlot.ProcessSlot;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * Counts the tasks that would start without state if their process were lost, over all processes. Each task names the process of one of
 * its standbys as its successor. The survivors keep their tasks and end with even shares, so each has room for only some.
 */
final class Takeovers {
    /** What the processes could take if some members were lost. */
    private final class Room {
        /** By process: the tasks that its members lack of the share. */
        final int[] places = new int[plan.processes.size()];

        /** By process: its members that could take one more than the share. */
        final int[] extraPlaces = new int[plan.processes.size()];

        /** How many of the extra places could be used in all. */
        int extras;

        Room(int lostMembers) {
            int left = plan.members.size() - lostMembers;
            int share = total / left;
            extras = total % left;
            for (MemberSlot slot : plan.members) {
                if (owned[slot.index] > share) {
                    extras--;
                } else {
                    places[slot.process.index] += share - owned[slot.index];
                    extraPlaces[slot.process.index]++;
                }
            }
        }
    }

    private final TaskPlan plan;

    /** By member: the active tasks that count towards its share. */
    private final int[] owned;

    private final Map<Integer, Room> roomByLostMembers = new HashMap<>();
    private final Map<Long, Integer> countByPair = new HashMap<>();

    /** By lost process: its tasks on extra places, and those that find no place. */
    private final int[] onExtras;

    private final int[] unplaced;
    private int total;
    private int cold;

    /** @param shared the tasks that the assignor splits evenly, among them all stateful ones */
    Takeovers(TaskPlan plan, IntPredicate shared) {
        this.plan = plan;
        owned = new int[plan.members.size()];
        onExtras = new int[plan.processes.size()];
        unplaced = new int[plan.processes.size()];
        for (int task = 0; task < plan.table.size(); task++) {
            MemberSlot owner = plan.owner(task);
            if (owner != null && shared.test(task)) {
                owned[owner.index]++;
                total++;
            }
        }
    }

    int cold() {
        return cold;
    }

    /** Whether one task fewer between these two could save a start without state. */
    boolean isCrowded(ProcessSlot lost, ProcessSlot successor) {
        return coldAfter(lost) > 0 && count(lost, successor) > roomAfter(lost).places[successor.index];
    }

    /** Orders the successors for one more task, the best first: below 0 with a place, 0 with an extra one, above 0 with none. */
    int crowding(ProcessSlot lost, ProcessSlot successor) {
        Room room = roomAfter(lost);
        int beyond = count(lost, successor) - room.places[successor.index];
        return beyond < 0 ? beyond : beyond < room.extraPlaces[successor.index] ? 0 : 1;
    }

    void add(ProcessSlot lost, ProcessSlot successor) {
        change(lost, crowding(lost, successor), 1);
        countByPair.merge(pair(lost, successor), 1, Integer::sum);
    }

    void remove(ProcessSlot lost, ProcessSlot successor) {
        countByPair.merge(pair(lost, successor), -1, (count, by) -> count == 1 ? null : count + by);
        change(lost, crowding(lost, successor), -1);
    }

    private void change(ProcessSlot lost, int crowding, int by) {
        cold -= coldAfter(lost);
        onExtras[lost.index] += crowding == 0 ? by : 0;
        unplaced[lost.index] += crowding > 0 ? by : 0;
        cold += coldAfter(lost);
    }

    private int coldAfter(ProcessSlot lost) {
        return unplaced[lost.index] + Math.max(0, onExtras[lost.index] - extrasAfter(lost));
    }

    private int count(ProcessSlot lost, ProcessSlot successor) {
        return countByPair.getOrDefault(pair(lost, successor), 0);
    }

    private long pair(ProcessSlot lost, ProcessSlot successor) {
        return (long) lost.index * plan.processes.size() + successor.index;
    }

    /** The lost members above the share use no extra place any more. */
    private int extrasAfter(ProcessSlot lost) {
        Room room = roomAfter(lost);
        return Math.max(0, room.extras + lost.members.size() - room.extraPlaces[lost.index]);
    }

    private Room roomAfter(ProcessSlot lost) {
        return roomByLostMembers.computeIfAbsent(lost.members.size(), Room::new);
    }
}
