package io.muster.core.streams;

import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.CopartitionGroup;
import io.muster.core.value.topology.Topology.InternalTopic;
import io.muster.core.value.topology.Topology.Subtopology;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Topologies in few words; see {@link StreamsStoryScript} for the notation. */
public final class TopologyNotation {
    private TopologyNotation() {}

    public static Topology topology(int epoch, Subtopology... subtopologies) {
        return new Topology(epoch, List.of(subtopologies));
    }

    /** Reads subtopologies written as {@code ID(TOPICS) ID(TOPICS)}. */
    public static Topology parse(int epoch, String text) {
        List<Subtopology> subtopologies = new ArrayList<>();
        for (String part : text.split("\\) ?")) {
            String[] idAndTopics = part.split("\\(", 2);
            subtopologies.add(subtopology(idAndTopics[0], idAndTopics[1].split(" ")));
        }
        return new Topology(epoch, subtopologies);
    }

    public static Subtopology subtopology(String id, String... words) {
        return subtopology(id, List.of(words));
    }

    public static Subtopology subtopology(String id, List<String> words) {
        List<String> sources = new ArrayList<>();
        List<String> patterns = new ArrayList<>();
        List<String> sinks = new ArrayList<>();
        List<InternalTopic> changelogs = new ArrayList<>();
        List<InternalTopic> repartitions = new ArrayList<>();
        List<String> copartitions = new ArrayList<>();
        for (String word : words) {
            if (word.startsWith(">")) {
                sinks.add(word.substring(1));
            } else if (word.startsWith("+")) {
                changelogs.add(internal(word.substring(1)));
            } else if (word.startsWith("*")) {
                repartitions.add(internal(word.substring(1)));
            } else if (word.startsWith("/")) {
                patterns.add(word.substring(1));
            } else if (word.startsWith("~")) {
                copartitions.add(word.substring(1));
            } else if (!word.isEmpty()) {
                sources.add(word);
            }
        }
        List<CopartitionGroup> groups = copartitions.stream()
                .map(names -> copartition(List.of(names.split(",")), sources, patterns, repartitions))
                .toList();
        return new Subtopology(id, sources, patterns, changelogs, sinks, repartitions, groups);
    }

    private static InternalTopic internal(String word) {
        String[] topicAndRetention = word.split("@");
        TreeMap<String, String> configs = new TreeMap<>();
        if (topicAndRetention.length > 1) {
            configs.put("retention.ms", topicAndRetention[1]);
        }
        String[] nameAndCount = topicAndRetention[0].split("=");
        int count = nameAndCount.length > 1 ? Integer.parseInt(nameAndCount[1]) : 0;
        return new InternalTopic(nameAndCount[0], count, 0, configs);
    }

    private static CopartitionGroup copartition(
            List<String> names, List<String> sources, List<String> patterns, List<InternalTopic> repartitions) {
        List<Integer> external =
                names.stream().filter(sources::contains).map(sources::indexOf).toList();
        List<String> internalNames =
                repartitions.stream().map(InternalTopic::name).toList();
        List<Integer> internal = names.stream()
                .filter(internalNames::contains)
                .map(internalNames::indexOf)
                .toList();
        List<Integer> matched =
                names.stream().filter(patterns::contains).map(patterns::indexOf).toList();
        return new CopartitionGroup(external, matched, internal);
    }
}
