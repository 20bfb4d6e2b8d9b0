package io.muster.cluster.steering;

import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** A group's clients, which read {@link Traffic} and cannot get past its poison record. */
interface Application extends AutoCloseable {
    /** @param nanoTime when it was processed */
    record Processed(TopicPartition partition, long offset, long nanoTime) {}

    String groupId();

    /** In the order of processing. Fails if a client has. */
    List<Processed> processed();

    /** Whether a client has met the poison record. */
    boolean isPoisoned();

    /** The partitions that were taken from its members, in order. */
    List<TopicPartition> revoked();

    @Override
    void close();
}
