package io.muster.gateway.broker.metadata;

import io.muster.core.collection.Partitions;
import io.muster.gateway.broker.BrokerCalls;
import io.muster.session.BrokerOffsets.Position;
import io.muster.session.BrokerOffsets.Reading;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A group's committed offsets, before the ends of its partitions are read.
 *
 * @param partitions those that are assigned or have a committed offset
 */
record GroupOffsets(Map<TopicPartition, Long> committed, Partitions<String> partitions) {
    private static final String NO_END =
            "a partition has no leader, or its topic is gone, or Muster may not describe it";

    /** @param failure the reason of the first request that failed */
    record Ends(Map<TopicPartition, Long> offsets, Optional<String> failure) {
        /** Never fails. */
        static CompletableFuture<Ends> read(BrokerCalls calls, Partitions<String> partitions) {
            if (partitions.isEmpty()) {
                return CompletableFuture.completedFuture(new Ends(Map.of(), Optional.empty()));
            }
            Queue<String> failures = new ConcurrentLinkedQueue<>();
            return EndOffsetReader.ends(calls, partitions, failures::add).thenApply(found -> {
                Map<TopicPartition, Long> ends = new HashMap<>();
                found.forEach(end -> ends.put(new TopicPartition(end.topic(), end.partition()), end.offset()));
                return new Ends(ends, failures.stream().findFirst());
            });
        }
    }

    static GroupOffsets of(Map<TopicPartition, Long> committed, Partitions<String> assigned) {
        Map<String, List<Integer>> byTopic = committed.keySet().stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic, Collectors.mapping(TopicPartition::partition, Collectors.toList())));
        return new GroupOffsets(committed, assigned.plus(Partitions.copyOf(byTopic)));
    }

    /** @param ends may be those of other groups too, whose failures do not concern this one */
    Reading with(Ends ends) {
        List<Position> positions = new ArrayList<>();
        partitions.forEach((topic, number) -> {
            TopicPartition key = new TopicPartition(topic, number);
            positions.add(new Position(
                    topic,
                    number,
                    optional(committed.get(key)),
                    optional(ends.offsets().get(key))));
        });
        boolean complete = positions.stream().allMatch(each -> each.end().isPresent());
        return new Reading(
                positions,
                complete ? Optional.empty() : Optional.of(ends.failure().orElse(NO_END)));
    }

    private static OptionalLong optional(@Nullable Long offset) {
        return offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
    }
}
