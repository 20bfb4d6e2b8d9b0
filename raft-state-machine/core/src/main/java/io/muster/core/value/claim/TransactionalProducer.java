package io.muster.core.value.claim;

/**
 * The producer with which the brokers last accepted a transactional commit of a member.
 *
 * @param maxEpoch the highest producer epoch that this commit proves to be the same producer's. A successor that takes over the id gets a
 *     higher one. {@link #NO_EPOCH} if the producer is not to be fenced
 * @param transactionEpoch the epoch that only the transaction of this commit has. {@link #NO_EPOCH} before transactions version 2
 */
public record TransactionalProducer(
        String memberId, String transactionalId, long producerId, int maxEpoch, int transactionEpoch) {
    /** Below every epoch. */
    public static final int NO_EPOCH = -1;

    /** For a producer that may work for others too. */
    public TransactionalProducer onlyItsTransaction() {
        return new TransactionalProducer(memberId, transactionalId, producerId, NO_EPOCH, transactionEpoch);
    }
}
