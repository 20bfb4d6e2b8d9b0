package io.muster.core.value.topology;

import io.muster.core.collection.Partitions;
import io.muster.core.value.assignment.TaskOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A Streams topology as a member sends it (KIP-1071).
 *
 * @param epoch the client's topology epoch
 * @param subtopologies ordered by id
 */
public record Topology(int epoch, List<Subtopology> subtopologies) {
    private static final Comparator<Subtopology> BY_ID = Comparator.comparing(Subtopology::id);

    public Topology {
        subtopologies = subtopologies.stream().sorted(BY_ID).toList();
    }

    public Topology withEpoch(int next) {
        return new Topology(next, subtopologies);
    }

    /** All topics that must exist before tasks can run. */
    public SortedSet<String> requiredTopics() {
        TreeSet<String> topics = new TreeSet<>();
        for (Subtopology subtopology : subtopologies) {
            topics.addAll(subtopology.allSources());
            subtopology.stateChangelogTopics().forEach(topic -> topics.add(topic.name()));
        }
        return topics;
    }

    /** The patterns by which it reads source topics, in a new set. */
    public SortedSet<String> sourcePatterns() {
        TreeSet<String> patterns = new TreeSet<>();
        subtopologies.forEach(subtopology -> patterns.addAll(subtopology.sourceTopicRegexes()));
        return patterns;
    }

    /** The repartition topics that it reads and its changelogs, by name. */
    public SortedMap<String, InternalTopic> internalTopics() {
        TreeMap<String, InternalTopic> internal = new TreeMap<>();
        for (Subtopology subtopology : subtopologies) {
            subtopology.repartitionSourceTopics().forEach(topic -> internal.put(topic.name(), topic));
            subtopology.stateChangelogTopics().forEach(topic -> internal.put(topic.name(), topic));
        }
        return internal;
    }

    /** All topics that a topology reads or writes by name; none without a topology. */
    public static Set<String> namedTopics(@Nullable Topology topology) {
        if (topology == null) {
            return Set.of();
        }
        SortedSet<String> topics = topology.requiredTopics();
        topology.subtopologies.forEach(subtopology -> topics.addAll(subtopology.repartitionSinkTopics()));
        return topics;
    }

    /** The topics that a subtopology's tasks read; none if there is no such subtopology. */
    public List<String> sources(String subtopologyId) {
        return find(subtopologyId).map(Subtopology::allSources).orElse(List.of());
    }

    /** The names of the changelogs of a subtopology's state; none if there is no such subtopology. */
    public List<String> changelogs(String subtopologyId) {
        return find(subtopologyId).map(Subtopology::changelogs).orElse(List.of());
    }

    /** Finds a subtopology in logarithmic time. */
    public Optional<Subtopology> find(String subtopologyId) {
        int place = Collections.binarySearch(subtopologies, Subtopology.empty(subtopologyId), BY_ID);
        return place < 0 ? Optional.empty() : Optional.of(subtopologies.get(place));
    }

    /** How many topics the subtopologies name, counting a topic each time that it is named. */
    public long topicCount() {
        return subtopologies.stream()
                .mapToLong(subtopology -> (long) subtopology.sourceCount()
                        + subtopology.sourceTopicRegexes().size()
                        + subtopology.repartitionSinkTopics().size()
                        + subtopology.stateChangelogTopics().size())
                .sum();
    }

    /** A connected part of a topology; its tasks are numbered by the partitions of its source topics. */
    public record Subtopology(
            String id,
            List<String> sourceTopics,
            List<String> sourceTopicRegexes,
            List<InternalTopic> stateChangelogTopics,
            List<String> repartitionSinkTopics,
            List<InternalTopic> repartitionSourceTopics,
            List<CopartitionGroup> copartitionGroups) {
        public Subtopology {
            sourceTopics = List.copyOf(sourceTopics);
            sourceTopicRegexes = List.copyOf(sourceTopicRegexes);
            stateChangelogTopics = List.copyOf(stateChangelogTopics);
            repartitionSinkTopics = List.copyOf(repartitionSinkTopics);
            repartitionSourceTopics = List.copyOf(repartitionSourceTopics);
            copartitionGroups = List.copyOf(copartitionGroups);
        }

        private static Subtopology empty(String id) {
            return new Subtopology(id, List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
        }

        /** The size of {@link #allSources}. */
        public int sourceCount() {
            return sourceTopics.size() + repartitionSourceTopics.size();
        }

        /** The topics that this subtopology's tasks read: external ones first, then repartition topics. */
        public List<String> allSources() {
            List<String> sources = new ArrayList<>(sourceTopics);
            repartitionSourceTopics.forEach(topic -> sources.add(topic.name()));
            return sources;
        }

        public boolean isStateful() {
            return !stateChangelogTopics.isEmpty();
        }

        /** The names of its changelog topics. */
        public List<String> changelogs() {
            return stateChangelogTopics.stream().map(InternalTopic::name).toList();
        }

        /** The topics of which only one task at a time may use a partition. */
        public List<String> sourcesAndChangelogs() {
            List<String> topics = allSources();
            topics.addAll(changelogs());
            return topics;
        }

        public Subtopology withInternalTopics(List<InternalTopic> changelogs, List<InternalTopic> repartitionSources) {
            return new Subtopology(
                    id,
                    sourceTopics,
                    sourceTopicRegexes,
                    changelogs,
                    repartitionSinkTopics,
                    repartitionSources,
                    copartitionGroups);
        }
    }

    /**
     * A topic that belongs to the application and is created for it.
     *
     * @param partitions 0 if it follows from the source topics
     * @param replicationFactor 0 for the broker's default
     */
    public record InternalTopic(String name, int partitions, int replicationFactor, SortedMap<String, String> configs) {
        public InternalTopic {
            configs = Collections.unmodifiableSortedMap(new TreeMap<>(configs));
        }

        public InternalTopic withPartitions(int count) {
            return new InternalTopic(name, count, replicationFactor, configs);
        }
    }

    /** A task: a subtopology's part that reads the partitions of this number. */
    public record TaskId(String subtopologyId, int partition) implements Comparable<TaskId> {
        public static TaskId of(TaskOffset offset) {
            return new TaskId(offset.subtopologyId(), offset.partition());
        }

        /** Tasks by subtopology id, in their order. */
        public static List<TaskId> of(Partitions<String> tasks) {
            List<TaskId> ids = new ArrayList<>();
            tasks.forEach((subtopology, partition) -> ids.add(new TaskId(subtopology, partition)));
            return ids;
        }

        @Override
        public int compareTo(TaskId other) {
            int byId = subtopologyId.compareTo(other.subtopologyId);
            return byId != 0 ? byId : Integer.compare(partition, other.partition);
        }

        /** As Kafka Streams writes it. */
        @Override
        public String toString() {
            return subtopologyId + "_" + partition;
        }
    }

    /** Topics that must have equal partition counts; each number is an index into the subtopology's list. */
    public record CopartitionGroup(
            List<Integer> sourceTopics, List<Integer> sourceTopicRegexes, List<Integer> repartitionSourceTopics) {
        public CopartitionGroup {
            sourceTopics = List.copyOf(sourceTopics);
            sourceTopicRegexes = List.copyOf(sourceTopicRegexes);
            repartitionSourceTopics = List.copyOf(repartitionSourceTopics);
        }
    }
}
