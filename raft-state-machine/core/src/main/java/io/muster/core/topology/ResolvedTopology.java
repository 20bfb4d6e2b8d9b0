package io.muster.core.topology;

import io.muster.core.limit.ClientLimit;
import io.muster.core.message.Response.StreamsStatus;
import io.muster.core.message.Response.StreamsStatus.Code;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.CopartitionGroup;
import io.muster.core.value.topology.Topology.Subtopology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * A topology whose source patterns are replaced by the topics that they match (KIP-1071). A pattern never matches the topology's own
 * internal topics.
 *
 * @param sent the topology as its members sent it
 * @param topology has the matches among its source topics and in its copartition groups, and only the patterns that have no match yet
 * @param patterns all patterns of {@code sent}
 * @param problem present if a pattern was looked up and matches nothing, or if the matches exceed a limit
 */
public record ResolvedTopology(
        Topology sent, Topology topology, SortedSet<String> patterns, Optional<StreamsStatus> problem) {

    /** @param matches by pattern, without those that were not looked up yet */
    static ResolvedTopology of(Topology sent, Map<String, SortedSet<String>> matches) {
        SortedSet<String> patterns = Collections.unmodifiableSortedSet(sent.sourcePatterns());
        if (patterns.isEmpty()) {
            return new ResolvedTopology(sent, sent, Collections.emptySortedSet(), Optional.empty());
        }
        Set<String> internal = sent.internalTopics().keySet();
        Map<String, List<String>> read = new HashMap<>();
        SortedSet<String> unmatched = new TreeSet<>();
        for (String pattern : patterns) {
            List<String> topics = matches.getOrDefault(pattern, Collections.emptySortedSet()).stream()
                    .filter(topic -> !internal.contains(topic))
                    .toList();
            read.put(pattern, topics);
            if (topics.isEmpty() && matches.containsKey(pattern)) {
                unmatched.add(pattern);
            }
        }
        Function<String, List<String>> topicsOf = pattern -> read.getOrDefault(pattern, List.of());
        Optional<StreamsStatus> excess =
                excess(sent, topicsOf).map(text -> new StreamsStatus(Code.INCORRECTLY_PARTITIONED_TOPICS, text));
        return excess.isPresent()
                ? new ResolvedTopology(sent, sent, patterns, excess)
                : new ResolvedTopology(sent, expand(sent, topicsOf), patterns, missing(unmatched));
    }

    /** The topology as if each pattern matched one topic, which is enough to check its structure. */
    static Topology withPlaceholders(Topology sent) {
        // No topic can have such a name.
        return sent.sourcePatterns().isEmpty() ? sent : expand(sent, pattern -> List.of("/" + pattern));
    }

    /** Whether the matches make the topology too large to run. */
    public boolean exceedsLimits() {
        return problem.filter(some -> some.code() != Code.MISSING_SOURCE_TOPICS).isPresent();
    }

    private static Optional<StreamsStatus> missing(SortedSet<String> unmatched) {
        return unmatched.isEmpty()
                ? Optional.empty()
                : Optional.of(new StreamsStatus(
                        Code.MISSING_SOURCE_TOPICS,
                        "Source topic patterns " + TopologyConfiguration.summary(unmatched) + " match no topics."));
    }

    /** Counts before anything is copied, because a pattern can be used many times. */
    private static Optional<String> excess(Topology sent, Function<String, List<String>> topicsOf) {
        long topics = sent.topicCount();
        long copartitioned = 0;
        for (Subtopology subtopology : sent.subtopologies()) {
            List<String> patterns = subtopology.sourceTopicRegexes();
            for (String pattern : patterns) {
                topics += topicsOf.apply(pattern).size() - 1;
            }
            for (CopartitionGroup group : subtopology.copartitionGroups()) {
                for (int index : patterns.isEmpty() ? List.<Integer>of() : group.sourceTopicRegexes()) {
                    copartitioned += topicsOf.apply(patterns.get(index)).size();
                }
            }
        }
        Optional<String> excess = ClientLimit.TOPOLOGY_TOPICS.refusal(topics);
        return excess.isPresent() ? excess : ClientLimit.COPARTITION_ENTRIES.refusal(copartitioned);
    }

    private static Topology expand(Topology sent, Function<String, List<String>> topicsOf) {
        return new Topology(
                sent.epoch(),
                sent.subtopologies().stream()
                        .map(each -> each.sourceTopicRegexes().isEmpty() ? each : expand(each, topicsOf))
                        .toList());
    }

    private static Subtopology expand(Subtopology sent, Function<String, List<String>> topicsOf) {
        List<String> patterns = sent.sourceTopicRegexes();
        List<String> sources = new ArrayList<>(sent.sourceTopics());
        Map<String, Integer> indices = new HashMap<>();
        for (int index = 0; index < sources.size(); index++) {
            indices.putIfAbsent(sources.get(index), index);
        }
        for (String pattern : patterns) {
            for (String topic : topicsOf.apply(pattern)) {
                if (indices.putIfAbsent(topic, sources.size()) == null) {
                    sources.add(topic);
                }
            }
        }
        List<CopartitionGroup> groups = new ArrayList<>();
        for (CopartitionGroup group : sent.copartitionGroups()) {
            Set<Integer> members = new LinkedHashSet<>(group.sourceTopics());
            group.sourceTopicRegexes().stream()
                    .flatMap(index -> topicsOf.apply(patterns.get(index)).stream())
                    .map(indices::get)
                    .forEach(members::add);
            groups.add(new CopartitionGroup(List.copyOf(members), List.of(), group.repartitionSourceTopics()));
        }
        return new Subtopology(
                sent.id(),
                sources,
                patterns.stream()
                        .filter(pattern -> topicsOf.apply(pattern).isEmpty())
                        .toList(),
                sent.stateChangelogTopics(),
                sent.repartitionSinkTopics(),
                sent.repartitionSourceTopics(),
                groups);
    }
}
