package io.muster.core.streams;

import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.Topology;
import io.muster.core.value.Topology.Subtopology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** Whether tasks may change hands: nobody else can commit any of the partitions that they read. */
record StreamsHandOvers(ClaimRules claims) {
    /** Tests, by subtopology id and partition number, whether this member may take a task. */
    BiPredicate<String, Integer> to(GroupDraft draft, String memberId, Topology topology) {
        Map<String, List<String>> sources = new HashMap<>();
        Function<String, List<String>> sourcesOf =
                id -> topology.find(id).map(Subtopology::allSources).orElse(List.of());
        return (subtopologyId, partition) -> {
            for (String topic : sources.computeIfAbsent(subtopologyId, sourcesOf)) {
                if (!claims.mayHandOver(draft, new TopicPartition(topic, partition), memberId)) {
                    return false;
                }
            }
            return true;
        };
    }

    /** Whether the group's first task could go to this member. Requests a fence if one is needed. */
    boolean mayStart(GroupDraft draft, String memberId) {
        Topology topology = StreamsGroup.of(draft).topology().orElseThrow();
        return topology.subtopologies().isEmpty()
                || to(draft, memberId, topology)
                        .test(topology.subtopologies().get(0).id(), 0);
    }
}
