package io.muster.core.state;

import io.muster.core.collection.PersistentMap;
import io.muster.core.collection.SafeCopies;
import io.muster.core.message.CommitCommand.TopicPartition;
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
 * @param byMember the same by member id, then by id
 * @param heapBytes an estimate of the heap that they take
 */
public record CommitLedger(
        boolean known,
        PersistentMap<String, Admission> inFlight,
        PersistentMap<TopicPartition, PersistentMap<String, Admission>> byPartition,
        PersistentMap<String, PersistentMap<String, Admission>> byMember,
        long heapBytes) {
    /** For each member and each partition of a group. */
    private static final long USUAL_BYTES = 1024;

    private static final int ADMISSION_BYTES = 290;
    private static final int INDEX_BYTES_PER_PARTITION = 90;

    /** The ledger of a new leader, whose predecessor may have admitted anything. */
    public static final CommitLedger UNKNOWN =
            new CommitLedger(false, PersistentMap.empty(), PersistentMap.empty(), PersistentMap.empty(), 0);

    /** The ledger after a fence. */
    public static final CommitLedger EMPTY =
            new CommitLedger(true, PersistentMap.empty(), PersistentMap.empty(), PersistentMap.empty(), 0);

    /**
     * A member's permission to commit these partitions on one connection.
     *
     * @param memberId empty for a commit that names no member
     * @param admittedAtMillis on the leader's monotonic clock
     * @param standing whether it covers any number of commits, and so has no timeout
     */
    public record Admission(
            String memberId,
            String connectionId,
            long admittedAtMillis,
            Set<TopicPartition> partitions,
            boolean standing) {
        public Admission {
            partitions = SafeCopies.setOf(partitions);
        }
    }

    /** Adds an admission, or replaces the one with this id. */
    public CommitLedger with(String id, Admission admission) {
        CommitLedger others = without(id);
        var index = others.byPartition;
        var alone = PersistentMap.<String, Admission>empty().with(id, admission);
        for (TopicPartition partition : admission.partitions()) {
            index = index.containsKey(partition)
                    ? adding(index, partition, id, admission)
                    : index.with(partition, alone);
        }
        return new CommitLedger(
                known,
                inFlight.with(id, admission),
                index,
                adding(others.byMember, admission.memberId(), id, admission),
                others.heapBytes + weigh(admission));
    }

    /** Removes an admission; an unknown id changes nothing. */
    public CommitLedger without(String id) {
        Optional<Admission> admission = inFlight.find(id);
        if (admission.isEmpty()) {
            return this;
        }
        var index = byPartition;
        for (TopicPartition partition : admission.get().partitions()) {
            index = removing(index, partition, id);
        }
        return new CommitLedger(
                known,
                inFlight.without(id),
                index,
                removing(byMember, admission.get().memberId(), id),
                heapBytes - weigh(admission.get()));
    }

    private static <K extends Comparable<? super K>> PersistentMap<K, PersistentMap<String, Admission>> adding(
            PersistentMap<K, PersistentMap<String, Admission>> index, K key, String id, Admission admission) {
        return index.with(key, index.find(key).orElseGet(PersistentMap::empty).with(id, admission));
    }

    private static <K extends Comparable<? super K>> PersistentMap<K, PersistentMap<String, Admission>> removing(
            PersistentMap<K, PersistentMap<String, Admission>> index, K key, String id) {
        var others = index.find(key).orElseThrow().without(id);
        return others.isEmpty() ? index.without(key) : index.with(key, others);
    }

    /** Whether it is small enough for this group to be no reason to refuse a commit. The partitions are counted only if that matters. */
    public boolean isUsualFor(Group group) {
        long beyondMembers =
                heapBytes - USUAL_BYTES * (1 + group.typed().members().size());
        return beyondMembers <= 0 || beyondMembers <= USUAL_BYTES * group.partitionCount();
    }

    /** The partitions of a standing admission share their names, and mostly their entry in the index. */
    private static long weigh(Admission admission) {
        return ADMISSION_BYTES
                + HeapBytes.of(admission.memberId())
                + (admission.standing() ? namesOf(admission) : HeapBytes.ofTopicPartitions(admission.partitions()))
                + (long) INDEX_BYTES_PER_PARTITION * admission.partitions().size();
    }

    private static long namesOf(Admission admission) {
        return admission.partitions().stream()
                .map(TopicPartition::topic)
                .distinct()
                .mapToLong(HeapBytes::of)
                .sum();
    }

    /** The admissions that include this partition. */
    public List<Admission> of(TopicPartition partition) {
        return byPartition.find(partition).map(PersistentMap::values).orElse(List.of());
    }

    public List<Admission> ofMember(String memberId) {
        return byMember.find(memberId).map(PersistentMap::values).orElse(List.of());
    }
}
