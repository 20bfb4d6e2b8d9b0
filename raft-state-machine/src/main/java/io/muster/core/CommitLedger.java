package io.muster.core;

import io.muster.core.CommitCommand.TopicPartition;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The admissions that no gateway has settled yet: a commit under any of them may still reach the broker. Immutable; a change costs
 * O(log n) for each partition of the admission.
 *
 * @param known false until this leader has fenced or taken the claim
 * @param inFlight by admission id
 * @param byPartition the same admissions by partition, then by id
 */
public record CommitLedger(
        boolean known,
        PersistentMap<String, Admission> inFlight,
        PersistentMap<TopicPartition, PersistentMap<String, Admission>> byPartition) {
    /** The ledger of a new leader, whose predecessor may have admitted anything. */
    public static final CommitLedger UNKNOWN = new CommitLedger(false, PersistentMap.empty(), PersistentMap.empty());

    /** The ledger after a fence. */
    public static final CommitLedger EMPTY = new CommitLedger(true, PersistentMap.empty(), PersistentMap.empty());

    /**
     * A member's permission to commit these partitions on one connection.
     *
     * @param memberId empty for a commit that names no member
     * @param admittedAtMillis on the leader's monotonic clock
     */
    public record Admission(
            String memberId, String connectionId, long admittedAtMillis, Set<TopicPartition> partitions) {
        public Admission {
            partitions = Copies.setOf(partitions);
        }
    }

    /** Adds an admission, or replaces the one with this id. */
    public CommitLedger with(String id, Admission admission) {
        var index = without(id).byPartition;
        for (TopicPartition partition : admission.partitions()) {
            index = index.with(
                    partition,
                    index.find(partition).orElseGet(PersistentMap::empty).with(id, admission));
        }
        return new CommitLedger(known, inFlight.with(id, admission), index);
    }

    /** Removes an admission; an unknown id changes nothing. */
    public CommitLedger without(String id) {
        Optional<Admission> admission = inFlight.find(id);
        if (admission.isEmpty()) {
            return this;
        }
        var index = byPartition;
        for (TopicPartition partition : admission.get().partitions()) {
            var others = index.find(partition).orElseThrow().without(id);
            index = others.isEmpty() ? index.without(partition) : index.with(partition, others);
        }
        return new CommitLedger(known, inFlight.without(id), index);
    }

    /** The admissions that include this partition. */
    public List<Admission> of(TopicPartition partition) {
        return byPartition.find(partition).map(PersistentMap::values).orElse(List.of());
    }
}
