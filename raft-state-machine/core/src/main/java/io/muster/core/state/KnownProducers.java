package io.muster.core.state;

import io.muster.core.collection.Counts;
import io.muster.core.collection.PersistentMap;
import io.muster.core.value.claim.TransactionalProducer;

/**
 * The members' transactional producers, as far as this leadership has seen them commit.
 *
 * @param users by transactional id, how many members use it: the members of one process can share a producer
 * @param bytes the heap that they take
 */
public record KnownProducers(
        PersistentMap<String, TransactionalProducer> byMemberId, Counts<String> users, long bytes) {
    static final KnownProducers NONE = new KnownProducers(PersistentMap.empty(), Counts.none(), 0);

    public KnownProducers with(TransactionalProducer producer) {
        KnownProducers others = without(producer.memberId());
        return new KnownProducers(
                others.byMemberId.with(producer.memberId(), producer),
                others.users.add(producer.transactionalId(), 1),
                others.bytes + weigh(producer));
    }

    public KnownProducers without(String memberId) {
        return byMemberId
                .find(memberId)
                .map(gone -> new KnownProducers(
                        byMemberId.without(memberId), users.add(gone.transactionalId(), -1), bytes - weigh(gone)))
                .orElse(this);
    }

    private static long weigh(TransactionalProducer producer) {
        return 2L * HeapBytes.ENTRY
                + HeapBytes.OBJECT
                + HeapBytes.of(producer.memberId())
                + HeapBytes.of(producer.transactionalId());
    }
}
