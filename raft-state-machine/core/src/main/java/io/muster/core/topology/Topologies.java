package io.muster.core.topology;

import io.muster.core.message.StreamsGroupRecord.TopologyDescriptionSet;
import io.muster.core.value.Bytes;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.TopologyVersion;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A group's topologies by epoch. One is the group's topology; the others stay while members use them.
 *
 * @param descriptions the textual forms that members pushed, each by its topology's epoch
 * @param matches the topics that match their source patterns, by pattern; without the patterns that were not looked up yet
 * @param requiredTopics all topics that any of them needs
 * @param versions if Muster numbers the topologies: which one is current, and those that no member runs
 */
public record Topologies(
        SortedMap<Integer, IndexedTopology> byEpoch,
        SortedMap<Integer, Bytes> descriptions,
        SortedMap<String, SortedSet<String>> matches,
        SortedSet<String> requiredTopics,
        TopologyVersions versions) {
    public static final Topologies NONE =
            of(new TreeMap<>(), new TreeMap<>(), Collections.emptySortedMap(), TopologyVersions.NONE);

    private static Topologies of(
            SortedMap<Integer, IndexedTopology> byEpoch,
            SortedMap<Integer, Bytes> descriptions,
            SortedMap<String, SortedSet<String>> matches,
            TopologyVersions versions) {
        TreeSet<String> topics = new TreeSet<>();
        byEpoch.values().forEach(indexed -> topics.addAll(indexed.topology().requiredTopics()));
        return new Topologies(
                Collections.unmodifiableSortedMap(byEpoch),
                Collections.unmodifiableSortedMap(descriptions),
                matches,
                Collections.unmodifiableSortedSet(topics),
                versions);
    }

    /** The group's topology, which is not the highest epoch after a roll-back; empty before the first join and after a reset. */
    public Optional<Topology> current() {
        return byEpoch.isEmpty() ? Optional.empty() : find(versions.current().orElse(byEpoch.lastKey()));
    }

    public Optional<Topology> find(int epoch) {
        return Optional.ofNullable(byEpoch.get(epoch)).map(IndexedTopology::sent);
    }

    /** Also finds a version that no member runs; it has no topic configs then. */
    public Optional<Topology> findRemembered(int epoch) {
        return find(epoch).or(() -> versions.find(epoch).map(TopologyVersion::topology));
    }

    public boolean areMany() {
        return byEpoch.size() > 1;
    }

    public boolean contains(Topology topology) {
        return find(topology.epoch()).filter(topology::equals).isPresent();
    }

    /** The required topics once a valid join has brought this topology. */
    public SortedSet<String> requiredTopicsWith(Topology topology) {
        if (byEpoch.containsKey(topology.epoch())) {
            return requiredTopics;
        }
        SortedSet<String> topics =
                ResolvedTopology.of(topology, matches).topology().requiredTopics();
        topics.addAll(requiredTopics);
        return topics;
    }

    /** The index of a topology that is one of them, or that a valid join is about to add. */
    public IndexedTopology indexOf(Topology topology) {
        IndexedTopology known = byEpoch.get(topology.epoch());
        return known == null ? IndexedTopology.of(topology, matches) : known;
    }

    public Topologies with(Topology topology) {
        TreeMap<Integer, IndexedTopology> next = new TreeMap<>(byEpoch);
        next.put(topology.epoch(), IndexedTopology.of(topology, matches));
        return of(next, descriptions, matches, versions);
    }

    public Topologies with(TopologyDescriptionSet set) {
        TreeMap<Integer, Bytes> next = new TreeMap<>(descriptions);
        next.put(set.topologyEpoch(), set.description());
        return new Topologies(byEpoch, Collections.unmodifiableSortedMap(next), matches, requiredTopics, versions);
    }

    public Topologies with(TopologyVersions next) {
        return new Topologies(byEpoch, descriptions, matches, requiredTopics, next);
    }

    /** The source patterns of all of them. */
    public SortedSet<String> patterns() {
        TreeSet<String> patterns = new TreeSet<>();
        byEpoch.values().forEach(indexed -> patterns.addAll(indexed.resolved().patterns()));
        return patterns;
    }

    /** Resolves again those whose patterns have other matches. The map is not copied. */
    public Topologies withMatches(SortedMap<String, SortedSet<String>> next) {
        TreeMap<Integer, IndexedTopology> resolved = new TreeMap<>(byEpoch);
        resolved.replaceAll((epoch, indexed) -> indexed.resolved().patterns().stream()
                        .allMatch(pattern -> Objects.equals(matches.get(pattern), next.get(pattern)))
                ? indexed
                : IndexedTopology.of(indexed.sent(), next));
        return of(resolved, descriptions, next, versions);
    }

    public Topologies without(int epoch) {
        TreeMap<Integer, IndexedTopology> fewer = new TreeMap<>(byEpoch);
        fewer.remove(epoch);
        TreeMap<Integer, Bytes> fewerDescriptions = new TreeMap<>(descriptions);
        fewerDescriptions.remove(epoch);
        return of(fewer, fewerDescriptions, matches, versions);
    }
}
