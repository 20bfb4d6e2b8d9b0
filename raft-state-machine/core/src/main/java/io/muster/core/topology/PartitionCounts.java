package io.muster.core.topology;

import io.muster.core.state.KnownTopics;
import io.muster.core.value.topic.TopicInfo;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.CopartitionGroup;
import io.muster.core.value.topology.Topology.Subtopology;
import java.util.Collections;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The partition counts that a topology's internal topics must have. Repartition topics follow from what their writers read,
 * copartition groups make counts equal, changelogs follow from what their subtopology reads. Lives within one configuration.
 *
 * <p>Unlike in Kafka, an existing repartition topic keeps its count unless the topology fixes it or a join needs another. Any count
 * partitions the keys correctly, and the classic protocol derives other counts from the same topology.
 */
final class PartitionCounts {
    private final Topology topology;
    private final KnownTopics topics;
    private final Map<String, Integer> decided;
    private final Set<String> fixed;
    private final IntSummaryStatistics fixedCounts;
    private final Set<String> repartition = new HashSet<>();
    private final Set<String> joined = new HashSet<>();

    /**
     * Computes the counts of repartition topics.
     *
     * @param topology a topology whose external source topics all exist
     */
    PartitionCounts(Topology topology, KnownTopics topics) {
        this.topology = topology;
        this.topics = topics;
        this.decided = RepartitionFlow.counts(topology, topics::partitions);
        this.fixed = RepartitionFlow.fixedCounts(topology).keySet();
        this.fixedCounts = fixed.stream().mapToInt(this::count).summaryStatistics();
        topology.subtopologies()
                .forEach(subtopology ->
                        subtopology.repartitionSourceTopics().forEach(topic -> repartition.add(topic.name())));
    }

    /** Whether all repartition topics that are written or read have a count. */
    boolean coversRepartition() {
        return topology.subtopologies().stream().allMatch(this::isDecided);
    }

    /** Makes the counts of repartition topics equal within copartition groups; the result says which topics do not fit, or is empty. */
    Optional<String> enforceCopartition() {
        for (Subtopology subtopology : topology.subtopologies()) {
            for (CopartitionGroup group : subtopology.copartitionGroups()) {
                Optional<String> mismatch = enforce(names(subtopology, group));
                if (mismatch.isPresent()) {
                    return mismatch;
                }
            }
        }
        return Optional.empty();
    }

    /** Called last, so that a missing topic gets the same count whichever other topics were created before it. */
    void keepExisting() {
        for (String name : repartition) {
            if (!fixed.contains(name) && !joined.contains(name) && topics.partitions(name) > 0) {
                decided.put(name, topics.partitions(name));
            }
        }
    }

    /** Computes the counts of changelog topics. Every subtopology must have a source. */
    void decideChangelogs() {
        for (Subtopology subtopology : topology.subtopologies()) {
            int count = RepartitionFlow.maxSourcePartitions(subtopology, topics::partitions, decided)
                    .orElseThrow();
            subtopology.stateChangelogTopics().forEach(topic -> decided.put(topic.name(), count));
        }
    }

    /** The count of an internal topic, once computed. */
    int decided(String name) {
        Integer count = decided.get(name);
        if (count == null) {
            throw new IllegalStateException("no partition count for topic " + name);
        }
        return count;
    }

    private boolean isDecided(Subtopology subtopology) {
        return decided.keySet().containsAll(subtopology.repartitionSinkTopics())
                && subtopology.repartitionSourceTopics().stream().allMatch(topic -> decided.containsKey(topic.name()));
    }

    private static SortedSet<String> names(Subtopology subtopology, CopartitionGroup group) {
        TreeSet<String> names = new TreeSet<>();
        group.sourceTopics().forEach(at -> names.add(subtopology.sourceTopics().get(at)));
        group.repartitionSourceTopics()
                .forEach(at ->
                        names.add(subtopology.repartitionSourceTopics().get(at).name()));
        return names;
    }

    /**
     * As in Kafka, a group of repartition topics follows the fixed counts of the whole topology, not only its own. The classic protocol
     * has no such rule, so a group whose topics all exist with one count is exempt.
     */
    private Optional<String> enforce(SortedSet<String> group) {
        SortedMap<String, Integer> internal = counts(group.stream().filter(repartition::contains));
        SortedMap<String, Integer> external = counts(group.stream().filter(name -> !repartition.contains(name)));
        if (external.isEmpty() && existAlike(internal)) {
            return Optional.empty();
        }
        IntSummaryStatistics given = external.isEmpty()
                ? fixedCounts
                : external.values().stream().mapToInt(Integer::intValue).summaryStatistics();
        if (given.getMin() < given.getMax()) {
            SortedMap<String, Integer> shown = external.isEmpty() ? internal : external;
            return Optional.of("Following topics do not have the same number of partitions: [" + shown + "]");
        }
        if (internal.isEmpty()) {
            return Optional.empty();
        }
        int count = given.getCount() == 0 ? Collections.max(internal.values()) : given.getMax();
        for (Map.Entry<String, Integer> topic : internal.entrySet()) {
            if (fixed.contains(topic.getKey()) && topic.getValue() != count) {
                return Optional.of("Number of partitions [" + topic.getValue() + "] of repartition topic ["
                        + topic.getKey() + "] doesn't match number of partitions [" + count
                        + "] of the source topic.");
            }
            decide(topic.getKey(), count);
        }
        return Optional.empty();
    }

    private boolean existAlike(SortedMap<String, Integer> counts) {
        return counts.values().stream().distinct().count() == 1
                && counts.keySet().stream().allMatch(name -> topics.partitions(name) > 0);
    }

    private void decide(String name, int count) {
        decided.put(name, count);
        joined.add(name);
    }

    /** The count that a topic has, or would get if it were created now. */
    private int count(String name) {
        return topics.find(name).map(TopicInfo::partitions).orElseGet(() -> decided(name));
    }

    private SortedMap<String, Integer> counts(Stream<String> names) {
        TreeMap<String, Integer> counts = new TreeMap<>();
        names.forEach(name -> counts.put(name, count(name)));
        return counts;
    }
}
