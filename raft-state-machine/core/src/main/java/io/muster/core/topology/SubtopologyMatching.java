package io.muster.core.topology;

import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.InternalTopic;
import io.muster.core.value.topology.Topology.Subtopology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Matches the subtopologies of two topologies by their sources and changelogs. Ids say nothing, because Kafka Streams numbers
 * subtopologies in the order in which they are built.
 */
final class SubtopologyMatching {
    private final Side before;
    private final Side after;

    /** One of the two topologies. All maps are by its own subtopology ids. */
    static final class Side {
        private final Topology topology;
        private final SortedMap<String, SortedSet<String>> matches = new TreeMap<>();
        private final SortedMap<String, SortedSet<String>> ownSources = new TreeMap<>();
        private final SortedMap<String, SortedSet<String>> ownChangelogs = new TreeMap<>();

        private Side(Topology topology) {
            this.topology = topology;
        }

        /** The ids of the other topology's subtopologies that share a topic with this one. */
        List<String> matchesOf(String id) {
            return List.copyOf(matches.getOrDefault(id, Collections.emptySortedSet()));
        }

        int matchCount(String id) {
            return matches.getOrDefault(id, Collections.emptySortedSet()).size();
        }

        /** The subtopology's sources that the other topology lacks. */
        List<String> ownSourcesOf(String id) {
            return List.copyOf(ownSources.getOrDefault(id, Collections.emptySortedSet()));
        }

        /** The subtopology's changelogs that the other topology lacks. */
        List<String> ownChangelogsOf(String id) {
            return List.copyOf(ownChangelogs.getOrDefault(id, Collections.emptySortedSet()));
        }

        private SortedMap<String, SortedSet<String>> idsByTopic(Function<Subtopology, List<String>> topics) {
            SortedMap<String, SortedSet<String>> ids = new TreeMap<>();
            for (Subtopology subtopology : topology.subtopologies()) {
                topics.apply(subtopology).forEach(topic -> add(ids, topic, subtopology.id()));
            }
            return ids;
        }
    }

    SubtopologyMatching(Topology from, Topology to) {
        this.before = new Side(from);
        this.after = new Side(to);
        matchBy(Subtopology::sourceTopics, side -> side.ownSources);
        matchBy(Subtopology::sourceTopicRegexes, side -> side.ownSources);
        matchBy(subtopology -> names(subtopology.repartitionSourceTopics()), side -> side.ownSources);
        matchBy(Subtopology::changelogs, side -> side.ownChangelogs);
        matchRemainingIds();
    }

    Side before() {
        return before;
    }

    Side after() {
        return after;
    }

    private void matchBy(
            Function<Subtopology, List<String>> topics, Function<Side, SortedMap<String, SortedSet<String>>> own) {
        SortedMap<String, SortedSet<String>> was = before.idsByTopic(topics);
        SortedMap<String, SortedSet<String>> is = after.idsByTopic(topics);
        SortedSet<String> all = new TreeSet<>(was.keySet());
        all.addAll(is.keySet());
        for (String topic : all) {
            TreeSet<String> left = new TreeSet<>(was.getOrDefault(topic, Collections.emptySortedSet()));
            TreeSet<String> right = new TreeSet<>(is.getOrDefault(topic, Collections.emptySortedSet()));
            pairOff(left, right);
            left.forEach(id -> add(own.apply(before), id, topic));
            right.forEach(id -> add(own.apply(after), id, topic));
        }
    }

    /** Matches and removes the subtopologies that have one topic, equal ids first. Kafka Streams has at most one on each side. */
    private void pairOff(NavigableSet<String> left, NavigableSet<String> right) {
        for (String id : new ArrayList<>(left)) {
            if (right.remove(id)) {
                left.remove(id);
                match(id, id);
            }
        }
        while (!left.isEmpty() && !right.isEmpty()) {
            match(left.first(), right.first());
            left.pollFirst();
            right.pollFirst();
        }
    }

    /** An id that both have, with no topic in common, is a subtopology whose topics were all replaced. */
    private void matchRemainingIds() {
        for (Subtopology subtopology : before.topology.subtopologies()) {
            String id = subtopology.id();
            if (after.topology.find(id).isPresent() && before.matchCount(id) == 0 && after.matchCount(id) == 0) {
                match(id, id);
            }
        }
    }

    private void match(String earlierId, String laterId) {
        add(before.matches, earlierId, laterId);
        add(after.matches, laterId, earlierId);
    }

    private static void add(SortedMap<String, SortedSet<String>> sets, String key, String value) {
        sets.computeIfAbsent(key, absent -> new TreeSet<>()).add(value);
    }

    private static List<String> names(List<InternalTopic> topics) {
        return topics.stream().map(InternalTopic::name).toList();
    }
}
