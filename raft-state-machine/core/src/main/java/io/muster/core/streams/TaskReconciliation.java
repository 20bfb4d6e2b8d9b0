package io.muster.core.streams;

import io.muster.core.collection.Partitions;
import io.muster.core.message.StreamsGroupRecord.CurrentSet;
import io.muster.core.value.assignment.TaskAssignment;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Moves a member one step towards its target (KIP-1071): it first revokes surplus tasks, then receives those that others have revoked.
 * Every step sets the previous epoch, even if the epoch stays the same, because a client may miss one step but not two.
 * A <em>copy</em> is a standby or a warm-up task.
 *
 * <pre>
 * STABLE --> BEHIND --> REVOKING <--> REVOKED
 *   ^         |  ^                       |
 *   +---------+--+-----------------------+
 * </pre>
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

    /** Where the member stands before the step. */
    private enum State {
        /** It has the target's epoch and tasks. */
        STABLE,
        /** It was told to give up tasks, and may still own some of them. */
        REVOKING,
        /** It has given up those tasks. */
        REVOKED,
        /** Its target has changed, or it waits for tasks that others have not revoked. */
        BEHIND
    }

    Step next() {
        return switch (state()) {
            case STABLE, REVOKING -> new Step(current, false);
            case REVOKED -> advance(Math.min(current.memberEpoch() + 1, targetEpoch));
            case BEHIND -> advance(current.memberEpoch());
        };
    }

    private State state() {
        if (!current.pendingRevocation().isEmpty()) {
            return ownsAnyOf(current.pendingRevocation()) ? State.REVOKING : State.REVOKED;
        }
        return current.memberEpoch() == targetEpoch && current.assigned().equals(target) ? State.STABLE : State.BEHIND;
    }

    /** Whether the member may still own any of the tasks. */
    private boolean ownsAnyOf(TaskAssignment tasks) {
        return owned.map(owns -> !owns.intersect(tasks).isEmpty()).orElse(true);
    }

    /** @param epoch the member's epoch if it has more to give up first */
    private Step advance(int epoch) {
        TaskAssignment missing = target.minus(current.assigned());
        TaskAssignment newCopies = copies(missing.standby(), missing.warmup())
                .filter(rules.blocksStandby().negate());
        TaskAssignment surplus = surplus(newCopies);
        return !surplus.isEmpty() && ownsAnyOf(surplus)
                ? revoke(surplus, newCopies, epoch)
                : assign(missing.active(), newCopies);
    }

    /** As in Kafka 4.4, a copy that only changes its role is not revoked, so that it keeps its local state. */
    private TaskAssignment surplus(TaskAssignment newCopies) {
        return current.assigned()
                .minus(target)
                .minus(copies(target.active(), target.active()))
                .minus(copies(/* standby= */ newCopies.warmup(), /* warmup= */ newCopies.standby()));
    }

    /** The member gets nothing new yet. But standbys and warm-ups swap roles at once, and a demoted active task gets its standby. */
    private Step revoke(TaskAssignment surplus, TaskAssignment newCopies, int epoch) {
        TaskAssignment had = current.assigned();
        TaskAssignment changedRole = newCopies.intersect(copies(had.active().plus(had.warmup()), had.standby()));
        return new Step(moved(epoch, kept(target.active()).plus(changedRole), surplus), false);
    }

    /** The member takes the target's epoch, and the tasks that are free. */
    private Step assign(Partitions<String> missingActive, TaskAssignment newCopies) {
        Partitions<String> free = missingActive.filter(rules.blocksActive().negate());
        Partitions<String> active = free.filter(rules.mayTake());
        TaskAssignment given = new TaskAssignment(active, newCopies.standby(), newCopies.warmup());
        TaskAssignment assigned = kept(target.active().minus(active)).plus(given);
        return new Step(moved(targetEpoch, assigned, TaskAssignment.EMPTY), !active.equals(free));
    }

    /** What the member has of its target, and its copies of the tasks that it waits to run. */
    private TaskAssignment kept(Partitions<String> awaited) {
        TaskAssignment had = current.assigned();
        return had.intersect(target).plus(had.intersect(copies(awaited, awaited)));
    }

    private static TaskAssignment copies(Partitions<String> standby, Partitions<String> warmup) {
        return new TaskAssignment(Partitions.none(), standby, warmup);
    }

    private CurrentSet moved(int epoch, TaskAssignment assigned, TaskAssignment pendingRevocation) {
        return new CurrentSet(current.memberId(), epoch, current.memberEpoch(), assigned, pendingRevocation);
    }
}
