package io.muster.core.streams;

import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.state.CachedDerivation;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.CommitLedger;
import io.muster.core.state.GroupDraft;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.topology.IndexedTopology;
import io.muster.core.value.topology.Topology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/** Whether tasks may change hands: nobody else can commit any of the partitions that they read. */
record StreamsHandOvers(ClaimRules claims) {
    private static final CachedDerivation<CommitLedger, List<String>> TOPICS_IN_FLIGHT =
            new CachedDerivation<>((draft, commits) -> commits.byPartition().keys().stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .toList());

    /** Tests, by subtopology id and partition number, whether this member may take a task. */
    BiPredicate<String, Integer> to(GroupDraft draft, String memberId, Topology topology) {
        IndexedTopology indexed = StreamsGroup.of(draft).topologies().indexOf(topology);
        Map<String, List<String>> sources = new HashMap<>();
        Function<String, List<String>> sourcesOf = id -> mayRead(draft, indexed, id);
        return (subtopologyId, partition) -> {
            for (String topic : sources.computeIfAbsent(subtopologyId, sourcesOf)) {
                if (!claims.mayHandOver(draft, new TopicPartition(topic, partition), memberId)) {
                    return false;
                }
            }
            return true;
        };
    }

    /** A client may find a topic that matches its pattern before the group does, and commit offsets for it. */
    private static List<String> mayRead(GroupDraft draft, IndexedTopology indexed, String subtopologyId) {
        List<String> sources = indexed.topology().sources(subtopologyId);
        boolean hasPatterns = indexed.sent()
                .find(subtopologyId)
                .filter(sent -> !sent.sourceTopicRegexes().isEmpty())
                .isPresent();
        if (!hasPatterns) {
            return sources;
        }
        Stream<String> unmatched = TOPICS_IN_FLIGHT.of(draft, draft.memory().commits()).stream()
                .filter(topic -> indexed.readers(topic).isEmpty());
        return Stream.concat(sources.stream(), unmatched).toList();
    }

    /** Whether the group's first task could go to this member. Requests a fence if one is needed. */
    boolean mayStart(GroupDraft draft, String memberId) {
        Topology topology = StreamsGroup.of(draft).topology().orElseThrow();
        return topology.subtopologies().isEmpty()
                || to(draft, memberId, topology)
                        .test(topology.subtopologies().get(0).id(), 0);
    }
}
