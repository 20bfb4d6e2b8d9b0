package io.muster.core.consumer;

import io.muster.core.collection.Partitions;
import io.muster.core.message.ConsumerGroupRecord.CurrentSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Moves a member one step towards its target (KIP-848): it first revokes surplus partitions, then receives those that others have
 * revoked. Every step sets the previous epoch, even if the epoch stays the same, because a client may miss one step but not two.
 *
 * @param current the member's current assignment
 * @param target its target assignment
 * @param targetEpoch epoch of the target
 * @param owned what the member says it owns, null if it did not say
 * @param unavailable whether somebody else still has the partition, or it waits for a usable offset
 * @param mayTake whether nobody else can commit the partition any more; asked only of partitions that are free otherwise
 * @param subscribed whether the topic exists and the member subscribes to it
 */
record PartitionReconciliation(
        CurrentSet current,
        Partitions<UUID> target,
        int targetEpoch,
        @Nullable Partitions<UUID> owned,
        BiPredicate<UUID, Integer> unavailable,
        BiPredicate<UUID, Integer> mayTake,
        Predicate<UUID> subscribed) {
    /**
     * The member's assignment after the step.
     *
     * @param withheld whether a free partition was withheld because someone else might still commit it
     */
    record Step(CurrentSet current, boolean withheld) {}

    Step next() {
        Partitions<UUID> pending = current.pendingRevocation();
        if (!pending.isEmpty() && ownsAnyOf(pending)) {
            return new Step(revokingUnsubscribed(), false);
        }
        return advance();
    }

    /** Adds the partitions of unsubscribed topics to a revocation in progress. */
    private CurrentSet revokingUnsubscribed() {
        Partitions<UUID> lost = current.assigned().filter((topic, partition) -> !subscribed.test(topic));
        if (lost.isEmpty()) {
            return current;
        }
        return new CurrentSet(
                current.memberId(),
                current.memberEpoch(),
                current.memberEpoch(),
                current.assigned().minus(lost),
                current.pendingRevocation().plus(lost),
                current.heldSince());
    }

    /** Whether the member may still own any of the partitions. */
    private boolean ownsAnyOf(Partitions<UUID> partitions) {
        return owned == null || !owned.intersect(partitions).isEmpty();
    }

    private Step advance() {
        Partitions<UUID> kept = current.assigned().intersect(target);
        Partitions<UUID> surplus = current.assigned().minus(target);
        if (!surplus.isEmpty() && ownsAnyOf(surplus)) {
            CurrentSet revoking = new CurrentSet(
                    current.memberId(),
                    current.memberEpoch(),
                    current.memberEpoch(),
                    kept,
                    surplus,
                    heldSince(kept.plus(surplus), Partitions.none()));
            return new Step(revoking, false);
        }
        Partitions<UUID> free = target.minus(kept).filter((topic, partition) -> !unavailable.test(topic, partition));
        Partitions<UUID> given = free.filter(mayTake);
        return new Step(atTarget(kept, given), !given.equals(free));
    }

    private CurrentSet atTarget(Partitions<UUID> kept, Partitions<UUID> given) {
        return new CurrentSet(
                current.memberId(),
                targetEpoch,
                current.memberEpoch(),
                kept.plus(given),
                Partitions.none(),
                heldSince(kept, given));
    }

    private SortedMap<Integer, Partitions<UUID>> heldSince(Partitions<UUID> still, Partitions<UUID> given) {
        TreeMap<Integer, Partitions<UUID>> since = new TreeMap<>();
        current.heldSince().forEach((epoch, partitions) -> {
            Partitions<UUID> left = partitions.intersect(still);
            if (!left.isEmpty()) {
                since.put(epoch, left);
            }
        });
        if (!given.isEmpty()) {
            since.merge(targetEpoch, given, Partitions::plus);
        }
        return since;
    }
}
