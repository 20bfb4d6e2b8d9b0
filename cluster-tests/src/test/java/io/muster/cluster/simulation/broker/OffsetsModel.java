package io.muster.cluster.simulation.broker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * The committed offsets, and the transactions that hold more of them. Transactions follow the protocol of Kafka 3, in which all
 * transactions of a producer have one epoch.
 */
public final class OffsetsModel {
    /** @param memberId under which it was committed */
    public record Committed(String groupId, TopicPartition partition, long offset, String metadata, String memberId) {}

    /** Sees each change as it happens. */
    public interface Listener {
        /** A commit was taken, be it into a transaction. */
        default void onAccepted(Committed offset) {}

        default void onStored(Committed offset) {}

        default void onTransactionCommitted(String transactionalId) {}
    }

    private static final class Transactions {
        private final List<Committed> pending = new ArrayList<>();
        private short epoch = -1;
        private boolean open;
    }

    private final Listener listener;
    private final Map<String, Map<TopicPartition, Committed>> byGroup = new HashMap<>();
    private final Map<String, Transactions> producers = new HashMap<>();

    OffsetsModel(Listener listener) {
        this.listener = listener;
    }

    void commit(Committed offset) {
        listener.onAccepted(offset);
        store(offset);
    }

    private void store(Committed offset) {
        listener.onStored(offset);
        offsetsOf(offset.groupId()).put(offset.partition(), offset);
    }

    Map<TopicPartition, Committed> offsetsOf(String groupId) {
        return byGroup.computeIfAbsent(groupId, id -> new LinkedHashMap<>());
    }

    /** The group's partitions whose offsets an open transaction may change. */
    Set<TopicPartition> unstable(String groupId) {
        return producers.values().stream()
                .flatMap(producer -> producer.pending.stream())
                .filter(offset -> offset.groupId().equals(groupId))
                .map(Committed::partition)
                .collect(Collectors.toSet());
    }

    /** Aborts the open transaction, and returns the producer's new epoch. */
    short initProducer(String transactionalId) {
        Transactions producer = producers.computeIfAbsent(transactionalId, id -> new Transactions());
        producer.pending.clear();
        producer.open = false;
        return ++producer.epoch;
    }

    Errors begin(String transactionalId, short epoch) {
        if (!isCurrent(transactionalId, epoch)) {
            return Errors.PRODUCER_FENCED;
        }
        producers.get(transactionalId).open = true;
        return Errors.NONE;
    }

    Errors validateOpen(String transactionalId, short epoch) {
        if (!isCurrent(transactionalId, epoch)) {
            return Errors.INVALID_PRODUCER_EPOCH;
        }
        return producers.get(transactionalId).open ? Errors.NONE : Errors.INVALID_TXN_STATE;
    }

    void add(String transactionalId, Committed offset) {
        listener.onAccepted(offset);
        List<Committed> pending = producers.get(transactionalId).pending;
        pending.removeIf(other ->
                other.groupId().equals(offset.groupId()) && other.partition().equals(offset.partition()));
        pending.add(offset);
    }

    /** A repeated end succeeds too. */
    Errors end(String transactionalId, short epoch, boolean commit) {
        if (!isCurrent(transactionalId, epoch)) {
            return Errors.PRODUCER_FENCED;
        }
        Transactions producer = producers.get(transactionalId);
        if (producer.open && commit) {
            listener.onTransactionCommitted(transactionalId);
            producer.pending.forEach(this::store);
        }
        producer.pending.clear();
        producer.open = false;
        return Errors.NONE;
    }

    private boolean isCurrent(String transactionalId, short epoch) {
        Transactions producer = producers.get(transactionalId);
        return producer != null && producer.epoch == epoch;
    }
}
