package io.muster.core.streams;

import io.muster.core.collection.Partitions;
import io.muster.core.message.StreamsGroupRecord.CurrentSet;
import io.muster.core.value.TaskAssignment;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Moves a member one step towards its target (KIP-1071): it first revokes surplus tasks, then receives those that others have released.
 * Every step sets the previous epoch, even if the epoch stays the same, because a client may miss one step but not two.
 *
 * @param current the member's current assignment
 * @param target its target assignment
 * @param targetEpoch epoch of the target
 * @param owned what the member says it owns, empty if it did not say
 * @param rules what it may get now
 */
record TaskReconciliation(
        CurrentSet current, TaskAssignment target, int targetEpoch, Optional<TaskAssignment> owned, Rules rules) {
    /**
     * What a member may get.
     *
     * @param blocksActive whether somebody else still has the task, or its process keeps a copy
     * @param blocksStandby whether the member's process has the task already
     * @param mayTake whether nobody else can commit the task's partitions any more; asked only of tasks that are free otherwise
     */
    record Rules(
            BiPredicate<String, Integer> blocksActive,
            BiPredicate<String, Integer> blocksStandby,
            BiPredicate<String, Integer> mayTake) {}

    /**
     * The member's assignment after the step.
     *
     * @param withheld whether a free task was withheld because someone else might still commit its partitions
     */
    record Step(CurrentSet current, boolean withheld) {}

    Step next() {
        TaskAssignment pending = current.pendingRevocation();
        if (pending.isEmpty()) {
            boolean done =
                    current.memberEpoch() == targetEpoch && current.assigned().equals(target);
            return done ? new Step(current, false) : advance(current.memberEpoch());
        }
        if (ownsAnyOf(pending)) {
            return new Step(current, false);
        }
        return advance(Math.min(current.memberEpoch() + 1, targetEpoch));
    }

    /** Whether the member may still own any of the tasks. */
    private boolean ownsAnyOf(TaskAssignment tasks) {
        return owned.map(owns -> !owns.intersect(tasks).isEmpty()).orElse(true);
    }

    /**
     * As in Kafka 4.4, a task that only changes role keeps its local state. A standby or warm-up stays until it can become active.
     * Changes between standby and warm-up are immediate. A demoted active task gets its standby while it is being revoked.
     *
     * @param epoch the member's epoch if it has more to give up first
     */
    private Step advance(int epoch) {
        TaskAssignment had = current.assigned();
        TaskAssignment wanted = target.minus(had);
        Partitions<String> standby = unblocked(wanted.standby());
        Partitions<String> warmup = unblocked(wanted.warmup());
        TaskAssignment promoted = new TaskAssignment(
                Partitions.none(),
                had.standby().intersect(target.active()),
                had.warmup().intersect(target.active()));
        TaskAssignment turned =
                new TaskAssignment(Partitions.none(), standby.intersect(had.warmup()), warmup.intersect(had.standby()));
        Partitions<String> demoted = standby.intersect(had.active());
        TaskAssignment kept = had.intersect(target).plus(turned).plus(standbys(demoted));
        TaskAssignment surplus = had.minus(target).minus(promoted).minus(swapped(turned));
        if (!surplus.isEmpty() && ownsAnyOf(surplus)) {
            return new Step(moved(epoch, kept.plus(promoted), surplus), false);
        }
        Partitions<String> free = wanted.active()
                .filter((subtopology, partition) -> !rules.blocksActive().test(subtopology, partition));
        Partitions<String> active = free.filter(rules.mayTake());
        TaskAssignment waiting = new TaskAssignment(
                Partitions.none(),
                promoted.standby().minus(active),
                promoted.warmup().minus(active));
        TaskAssignment given = new TaskAssignment(active, standby, warmup);
        return new Step(moved(targetEpoch, kept.plus(given).plus(waiting), TaskAssignment.EMPTY), !active.equals(free));
    }

    private static TaskAssignment standbys(Partitions<String> tasks) {
        return new TaskAssignment(Partitions.none(), tasks, Partitions.none());
    }

    /** The previous roles of tasks that changed between standby and warm-up. */
    private static TaskAssignment swapped(TaskAssignment turned) {
        return new TaskAssignment(Partitions.none(), turned.warmup(), turned.standby());
    }

    private Partitions<String> unblocked(Partitions<String> tasks) {
        return tasks.filter(rules.blocksStandby().negate());
    }

    private CurrentSet moved(int epoch, TaskAssignment assigned, TaskAssignment pendingRevocation) {
        return new CurrentSet(current.memberId(), epoch, current.memberEpoch(), assigned, pendingRevocation);
    }
}
