package io.muster.session;

import io.muster.core.collection.Partitions;
import io.muster.core.value.topology.TopicFacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads from the brokers how far a group has got. Thread-safe. */
public interface BrokerOffsets {
    /** Returns at once. The future fails with a readable message if the committed offsets cannot be read. */
    CompletableFuture<Reading> read(String groupId, Wanted wanted);

    default CompletableFuture<Reading> read(String groupId, Partitions<String> assigned) {
        return read(groupId, new Wanted(assigned, Set.of()));
    }

    /**
     * The partitions to report even if the group has committed nothing for them.
     *
     * @param topics all of whose partitions are wanted
     */
    record Wanted(Partitions<String> partitions, Set<String> topics) {}

    /**
     * The offsets of one group.
     *
     * @param partitions ordered by topic and number
     * @param warning why some end offsets are missing
     * @param missingTopics the wanted ones that do not exist or that Muster may not describe, unless partitions of them are wanted too
     * @param hasLeaderEpochs whether a commit has one. Most consumers send it, and Muster's start offsets lack it
     */
    record Reading(
            List<Position> partitions, Optional<String> warning, List<String> missingTopics, boolean hasLeaderEpochs) {
        public Reading {
            partitions = List.copyOf(partitions);
            missingTopics = List.copyOf(missingTopics);
        }

        public Reading(List<Position> partitions, Optional<String> warning) {
            this(partitions, warning, List.of(), false);
        }

        /** Which of these topics are empty or unconsumed. A topic with a partition that could not be read is neither. */
        public TopicFacts facts(Partitions<String> asked) {
            return new TopicFacts(
                    new TreeMap<>(),
                    topicsWhere(asked, position -> position.end().equals(position.logStart())),
                    topicsWhere(
                            asked,
                            position -> position.committed().orElse(0)
                                    <= position.logStart().getAsLong()),
                    Optional.empty(),
                    0);
        }

        private SortedSet<String> topicsWhere(Partitions<String> asked, Predicate<Position> holds) {
            Map<String, Long> counts = partitions.stream()
                    .filter(position -> asked.contains(position.topic(), position.partition())
                            && position.logStart().isPresent()
                            && holds.test(position))
                    .collect(Collectors.groupingBy(Position::topic, Collectors.counting()));
            return asked.byKey().entrySet().stream()
                    .filter(topic -> counts.getOrDefault(topic.getKey(), 0L)
                            == topic.getValue().size())
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    /**
     * The offsets of one partition, read in this order.
     *
     * @param lastStable the first offset of the oldest open transaction, or else the end
     * @param end the high watermark
     * @param divergence for a commit beyond the end, the offset from which the log was truncated, if the commit's leader epoch tells
     */
    record Position(
            String topic,
            int partition,
            OptionalLong committed,
            OptionalLong logStart,
            OptionalLong lastStable,
            OptionalLong end,
            OptionalLong divergence) {
        public Position(
                String topic,
                int partition,
                OptionalLong committed,
                OptionalLong logStart,
                OptionalLong lastStable,
                OptionalLong end) {
            this(topic, partition, committed, logStart, lastStable, end, OptionalLong.empty());
        }

        public Position(String topic, int partition, OptionalLong committed, OptionalLong end) {
            this(topic, partition, committed, OptionalLong.empty(), OptionalLong.empty(), end);
        }
    }
}
