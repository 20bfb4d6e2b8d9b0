package io.muster.core.topology;

import io.muster.core.topology.TopologyChange.Kind;
import io.muster.core.topology.TopologyDifference.Verdict;
import io.muster.core.value.topology.TopicFacts;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.InternalTopic;
import io.muster.core.value.topology.Topology.Subtopology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Finds what differs between two topologies, in O(n log n) of their topics. Lives within one comparison. */
public final class TopologyComparison {
    private final Topology from;
    private final Topology to;
    private final SubtopologyMatching.Side before;
    private final SubtopologyMatching.Side after;
    private final List<TopologyChange> changes = new ArrayList<>();

    /** What the subtopologies of the later topology have lost, by their ids. */
    private final Map<String, List<String>> lostSources = new TreeMap<>();

    private final Map<String, List<String>> lostChangelogs = new TreeMap<>();

    private TopologyComparison(Topology from, Topology to) {
        this.from = from;
        this.to = to;
        SubtopologyMatching matching = new SubtopologyMatching(from, to);
        this.before = matching.before();
        this.after = matching.after();
    }

    /** The changes, and the losses if all topics of the earlier topology are in use and no other has been. */
    public static TopologyDifference compare(Topology from, Topology to) {
        return compare(from, to, TopicFacts.NONE, Set.of());
    }

    /** The changes, and the losses that {@link TopologyLosses#find} finds. */
    public static TopologyDifference compare(Topology from, Topology to, TopicFacts facts, Set<String> inUse) {
        return changes(from, to).withLosses(TopologyLosses.find(from, to, facts, inUse));
    }

    /** The difference without its losses. Ignores the epochs, and the order of all lists. */
    public static TopologyDifference changes(Topology from, Topology to) {
        List<TopologyChange> changes =
                new TopologyComparison(CanonicalTopology.of(from), CanonicalTopology.of(to)).findChanges();
        Verdict verdict = changes.isEmpty() ? Verdict.SAME : Verdict.COMPATIBLE;
        List<String> reconfigured = differing(
                from.internalTopics(),
                to.internalTopics(),
                (one, other) -> one.replicationFactor() == other.replicationFactor()
                        && one.configs().equals(other.configs()));
        if (!reconfigured.isEmpty()) {
            changes.add(new TopologyChange(Kind.TOPIC_CONFIGS_CHANGED, "", reconfigured, reconfigured));
        }
        changes.sort(Comparator.comparing(TopologyChange::kind));
        boolean restores = changes.stream()
                .filter(TopologyChange::changesTaskIds)
                .flatMap(change -> change.before().stream())
                .anyMatch(id -> from.find(id).orElseThrow().isStateful());
        List<String> costs =
                restores ? List.of("tasks whose ids change restore their state from the changelogs") : List.of();
        return new TopologyDifference(
                verdict, changes, List.of(), List.of(), costs, removedRepartitionTopics(from, to));
    }

    private List<TopologyChange> findChanges() {
        for (Subtopology earlier : from.subtopologies()) {
            if (before.matchCount(earlier.id()) == 0) {
                onRemoved(earlier.id());
            } else {
                onKept(earlier);
            }
        }
        to.subtopologies().forEach(this::onLater);
        return changes;
    }

    private void onRemoved(String id) {
        add(Kind.SUBTOPOLOGY_REMOVED, id, before.ownSourcesOf(id), List.of());
        addStores(id, before.ownChangelogsOf(id), List.of());
    }

    private void onKept(Subtopology earlier) {
        String id = earlier.id();
        List<String> successors = before.matchesOf(id);
        String successor = successors.contains(id) ? id : successors.get(0);
        lostSources.computeIfAbsent(successor, absent -> new ArrayList<>()).addAll(before.ownSourcesOf(id));
        lostChangelogs.computeIfAbsent(successor, absent -> new ArrayList<>()).addAll(before.ownChangelogsOf(id));
        if (successors.size() > 1) {
            add(Kind.SUBTOPOLOGY_SPLIT, id, List.of(id), successors);
        } else if (after.matchCount(successor) == 1) {
            if (!successor.equals(id)) {
                add(Kind.SUBTOPOLOGY_RENUMBERED, id, List.of(id), successors);
            }
            compareDetails(earlier, to.find(successor).orElseThrow());
        }
    }

    private void onLater(Subtopology later) {
        String id = later.id();
        if (after.matchCount(id) > 1) {
            add(Kind.SUBTOPOLOGIES_MERGED, id, after.matchesOf(id), List.of(id));
        }
        if (after.matchCount(id) == 0) {
            add(Kind.SUBTOPOLOGY_ADDED, id, List.of(), after.ownSourcesOf(id));
        } else {
            addSources(id, lostSources.getOrDefault(id, List.of()), after.ownSourcesOf(id));
        }
        addStores(id, lostChangelogs.getOrDefault(id, List.of()), after.ownChangelogsOf(id));
    }

    private void addSources(String id, List<String> lost, List<String> gained) {
        if (!lost.isEmpty()) {
            add(gained.isEmpty() ? Kind.SOURCES_REMOVED : Kind.SOURCES_REPLACED, id, lost, gained);
        } else if (!gained.isEmpty()) {
            add(Kind.SOURCES_ADDED, id, lost, gained);
        }
    }

    private void addStores(String id, List<String> lost, List<String> gained) {
        if (!lost.isEmpty()) {
            add(gained.isEmpty() ? Kind.STORES_REMOVED : Kind.STORES_REPLACED, id, lost, gained);
        } else if (!gained.isEmpty()) {
            add(Kind.STORES_ADDED, id, lost, gained);
        }
    }

    private void compareDetails(Subtopology earlier, Subtopology later) {
        if (!earlier.repartitionSinkTopics().equals(later.repartitionSinkTopics())) {
            add(
                    Kind.SINKS_CHANGED,
                    later.id(),
                    without(earlier.repartitionSinkTopics(), later.repartitionSinkTopics()),
                    without(later.repartitionSinkTopics(), earlier.repartitionSinkTopics()));
        }
        List<String> resized = differing(
                byName(earlier.repartitionSourceTopics().stream()),
                byName(later.repartitionSourceTopics().stream()),
                (one, other) -> one.partitions() == other.partitions());
        if (!resized.isEmpty()) {
            add(Kind.PARTITIONS_CHANGED, later.id(), resized, resized);
        }
        if (!copartitionedTopics(earlier).equals(copartitionedTopics(later))) {
            add(Kind.COPARTITIONING_CHANGED, later.id(), List.of(), List.of());
        }
    }

    private void add(Kind kind, String id, List<String> was, List<String> is) {
        changes.add(new TopologyChange(kind, id, was, is));
    }

    /** For each copartition group, the names of its source topics, its patterns and its repartition topics. */
    private static List<List<List<String>>> copartitionedTopics(Subtopology subtopology) {
        return subtopology.copartitionGroups().stream()
                .map(group -> List.of(
                        group.sourceTopics().stream()
                                .map(subtopology.sourceTopics()::get)
                                .toList(),
                        group.sourceTopicRegexes().stream()
                                .map(subtopology.sourceTopicRegexes()::get)
                                .toList(),
                        group.repartitionSourceTopics().stream()
                                .map(subtopology.repartitionSourceTopics()::get)
                                .map(InternalTopic::name)
                                .toList()))
                .toList();
    }

    private static List<String> removedRepartitionTopics(Topology from, Topology to) {
        return without(
                byName(from.subtopologies().stream()
                                .flatMap(subtopology -> subtopology.repartitionSourceTopics().stream()))
                        .keySet(),
                to.subtopologies().stream()
                        .flatMap(subtopology -> subtopology.allSources().stream())
                        .toList());
    }

    private static List<String> without(Collection<String> names, Collection<String> others) {
        SortedSet<String> rest = new TreeSet<>(names);
        others.forEach(rest::remove);
        return List.copyOf(rest);
    }

    /** The names of the topics that both have, and that are not alike. */
    private static List<String> differing(
            SortedMap<String, InternalTopic> was,
            SortedMap<String, InternalTopic> is,
            BiPredicate<InternalTopic, InternalTopic> alike) {
        return is.values().stream()
                .filter(topic -> !alike.test(was.getOrDefault(topic.name(), topic), topic))
                .map(InternalTopic::name)
                .toList();
    }

    private static SortedMap<String, InternalTopic> byName(Stream<InternalTopic> topics) {
        SortedMap<String, InternalTopic> byName = new TreeMap<>();
        topics.forEach(topic -> byName.put(topic.name(), topic));
        return byName;
    }
}
