package io.muster.core.versions;

import io.muster.core.message.Response.StreamsStatus;
import io.muster.core.state.HistoryMessages;
import io.muster.core.state.KnownTopics;
import io.muster.core.topology.ConfiguredTopology;
import io.muster.core.topology.TopologyConfiguration;
import io.muster.core.topology.TopologyDifference;
import io.muster.core.topology.TopologyDifference.Verdict;
import io.muster.core.value.topic.TopicCatalogue;
import io.muster.core.value.topic.TopicInfo;
import io.muster.core.value.topology.TopicFacts;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.InternalTopic;
import io.muster.core.value.topology.Topology.Subtopology;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Finds what would keep a new topology's tasks from running. A rollout of it would remove the instances that work. */
record TopologyObstacles(ConfiguredTopology configured, TopicFacts facts) {
    private static final UUID NO_ID = new UUID(0, 0);

    static TopologyObstacles of(Topology next, TopicFacts facts) {
        Map<String, TopicCatalogue.Knowledge> topics = new HashMap<>();
        facts.partitions()
                .forEach((name, count) -> topics.put(
                        name,
                        count == 0
                                ? new TopicCatalogue.Absent()
                                : new TopicCatalogue.Present(new TopicInfo(name, NO_ID, count))));
        KnownTopics known = new KnownTopics(new TopicCatalogue(topics), Collections.emptySortedMap());
        return new TopologyObstacles(TopologyConfiguration.configure(next, known), facts);
    }

    /** A missing source, or partition counts that cannot fit. */
    Optional<String> mismatch() {
        return configured
                .problem()
                .filter(problem -> problem.code() != StreamsStatus.Code.MISSING_INTERNAL_TOPICS)
                .flatMap(problem -> configured.whyNotReady());
    }

    List<InternalTopic> toCreate() {
        return List.copyOf(configured.missing().values());
    }

    TopologyDifference addCreation(TopologyDifference difference) {
        if (configured.missing().isEmpty()) {
            return difference;
        }
        if (facts.creationError().isEmpty()) {
            return difference.withObstacle(
                    Verdict.NEEDS_APPROVAL,
                    "Muster could not check whether "
                            + HistoryMessages.abbreviated(configured.missing().keySet())
                            + " can be created");
        }
        String error = facts.creationError().get();
        return error.isEmpty()
                ? difference
                : difference.withObstacle(Verdict.CANNOT_RUN, "Internal topics cannot be created: " + error);
    }

    /** An application that already reads uneven sources has the setting that they need. */
    Optional<String> unevenSources(Topology current) {
        return firstUneven(current).isPresent() ? Optional.empty() : firstUneven(configured.topology());
    }

    private Optional<String> firstUneven(Topology topology) {
        return topology.subtopologies().stream()
                .flatMap(subtopology -> uneven(subtopology).stream())
                .findFirst();
    }

    private Optional<String> uneven(Subtopology subtopology) {
        TreeMap<Integer, String> byCount = new TreeMap<>();
        for (String source : subtopology.allSources()) {
            InternalTopic planned = configured.missing().get(source);
            byCount.putIfAbsent(planned == null ? facts.partitionCount(source) : planned.partitions(), source);
        }
        byCount.remove(0);
        return byCount.size() < 2
                ? Optional.empty()
                : Optional.of("subtopology " + subtopology.id() + " reads "
                        + byCount.lastEntry().getValue() + " with " + byCount.lastKey() + " partitions and "
                        + byCount.firstEntry().getValue() + " with " + byCount.firstKey()
                        + ", so some of its tasks process nothing unless max.task.idle.ms is -1");
    }
}
