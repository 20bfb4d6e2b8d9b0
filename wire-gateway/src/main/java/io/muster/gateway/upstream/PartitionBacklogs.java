package io.muster.gateway.upstream;

import io.muster.core.collection.Partitions;
import io.muster.core.value.topology.TopicFacts;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** Counts the records that a group has yet to read, with Muster's own principal. */
public interface PartitionBacklogs {
    /** The sum over these partitions, which is never too low; empty if it cannot be read. Never completes exceptionally. */
    CompletableFuture<OptionalLong> count(String groupId, Partitions<String> partitions);

    /** Which of these topics are known to be empty or unconsumed. Never completes exceptionally. */
    default CompletableFuture<TopicFacts> inspect(String groupId, Partitions<String> partitions) {
        return CompletableFuture.completedFuture(TopicFacts.NONE);
    }
}
