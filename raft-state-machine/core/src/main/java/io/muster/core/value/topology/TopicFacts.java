package io.muster.core.value.topology;

import io.muster.core.collection.Partitions;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * What the brokers have confirmed about some topics. Whatever is not listed is unknown.
 *
 * @param partitions the count by topic; 0 for one that does not exist
 * @param empty the topics without records
 * @param unconsumed the topics that the group would read from their start
 * @param creationError why the brokers would not create the missing internal topics; "" if they would, and empty if they were not asked
 * @param fingerprint that of the {@link TopicQuestions} that a gateway answered; 0 if it answered none
 */
public record TopicFacts(
        SortedMap<String, Integer> partitions,
        SortedSet<String> empty,
        SortedSet<String> unconsumed,
        Optional<String> creationError,
        int fingerprint) {
    public static final TopicFacts NONE =
            new TopicFacts(new TreeMap<>(), new TreeSet<>(), new TreeSet<>(), Optional.empty(), 0);

    public TopicFacts {
        partitions = Collections.unmodifiableSortedMap(new TreeMap<>(partitions));
        empty = Collections.unmodifiableSortedSet(new TreeSet<>(empty));
        unconsumed = Collections.unmodifiableSortedSet(new TreeSet<>(unconsumed));
    }

    /** 0 if the topic is absent or unknown. */
    public int partitionCount(String topic) {
        return partitions.getOrDefault(topic, 0);
    }

    public boolean exists(String topic) {
        return partitionCount(topic) > 0;
    }

    public boolean isAbsent(String topic) {
        return partitions.containsKey(topic) && !exists(topic);
    }

    /** The partitions of those of the topics that exist. */
    public Partitions<String> partitionsOf(Collection<String> topics) {
        SortedMap<String, List<Integer>> all = new TreeMap<>();
        topics.stream()
                .filter(this::exists)
                .forEach(topic -> all.put(
                        topic, IntStream.range(0, partitionCount(topic)).boxed().toList()));
        return Partitions.copyOf(all);
    }

    /** Adds these counts, or replaces the known ones. */
    public TopicFacts withPartitions(Map<String, Integer> counts) {
        SortedMap<String, Integer> all = new TreeMap<>(partitions);
        all.putAll(counts);
        return new TopicFacts(all, empty, unconsumed, creationError, fingerprint);
    }

    /** As an answer, which repeats the partition counts: nobody watches the topics of a proposal. */
    public TopicFacts answering(TopicQuestions questions, String errorOfCreation) {
        SortedMap<String, Integer> all = new TreeMap<>(partitions);
        all.putAll(questions.partitionCounts());
        return new TopicFacts(all, empty, unconsumed, Optional.of(errorOfCreation), questions.fingerprint());
    }
}
