package io.muster.core.value.claim;

/**
 * The producer with which the brokers last accepted a transactional commit of a member.
 *
 * @param maxEpoch the highest producer epoch that this commit proves to be the member's. A successor that takes over the id gets a higher one
 */
public record TransactionalProducer(String memberId, String transactionalId, long producerId, int maxEpoch) {}
