package io.muster.core.message;

import io.muster.core.limit.ClientLimit;
import io.muster.core.limit.RefusalReason;
import io.muster.core.message.Response.Refused;
import io.muster.core.value.GroupError;
import io.muster.core.value.assignment.TaskOffset;
import io.muster.core.value.member.Endpoint;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.Subtopology;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Measures a Streams heartbeat against the limits that do not depend on its group. Takes time linear in its size. */
public final class StreamsLimits {
    private StreamsLimits() {}

    /** The refusal that names the first limit that the heartbeat exceeds. */
    public static Optional<Refused> refusal(StreamsHeartbeat heartbeat) {
        return Optional.ofNullable(heartbeat.topology())
                .flatMap(StreamsLimits::ofTopology)
                .map(reason -> new Refused(GroupError.STREAMS_INVALID_TOPOLOGY, reason))
                .or(() -> heartbeat.leaves()
                        ? Optional.empty()
                        : ofProcess(heartbeat.process())
                                .or(() -> ofTasks(heartbeat))
                                .map(reason -> new Refused(GroupError.INVALID_REQUEST, reason)));
    }

    private static Optional<RefusalReason> ofTopology(Topology topology) {
        List<Subtopology> all = topology.subtopologies();
        return ClientLimit.SUBTOPOLOGIES
                .check(all.size())
                .or(() -> ClientLimit.SUBTOPOLOGY_ID_LENGTH.check(
                        longest(all.stream().map(Subtopology::id))))
                .or(() -> ClientLimit.TOPOLOGY_TOPICS.check(topology.topicCount()))
                .or(() -> ClientLimit.COPARTITION_ENTRIES.check(copartitionEntries(all)))
                .or(() -> ClientLimit.INTERNAL_TOPIC_CONFIGS.check(
                        configCounts(all).max().orElse(0)))
                .or(() -> ClientLimit.TOPOLOGY_CONFIGS.check(configCounts(all).sum()));
    }

    /** The copartition groups and their topics. */
    public static long copartitionEntries(List<Subtopology> all) {
        return all.stream()
                .flatMap(subtopology -> subtopology.copartitionGroups().stream())
                .mapToLong(group -> 1L
                        + group.sourceTopics().size()
                        + group.sourceTopicRegexes().size()
                        + group.repartitionSourceTopics().size())
                .sum();
    }

    private static LongStream configCounts(List<Subtopology> all) {
        return all.stream()
                .flatMap(subtopology -> Stream.concat(
                        subtopology.stateChangelogTopics().stream(), subtopology.repartitionSourceTopics().stream()))
                .mapToLong(topic -> topic.configs().size());
    }

    private static Optional<RefusalReason> ofProcess(StreamsHeartbeat.ProcessDetails process) {
        if (process.equals(StreamsHeartbeat.ProcessDetails.UNCHANGED)) {
            return Optional.empty();
        }
        Map<String, String> tags = Objects.requireNonNullElse(process.clientTags(), Map.of());
        Stream<String> texts = Stream.of(
                        Stream.ofNullable(process.processId()),
                        Stream.ofNullable(process.userEndpoint()).map(Endpoint::host),
                        tags.keySet().stream(),
                        tags.values().stream())
                .flatMap(some -> some);
        return ClientLimit.CLIENT_TAGS
                .check(tags.size())
                .or(() -> ClientLimit.PROCESS_TEXT_LENGTH.check(longest(texts)));
    }

    private static Optional<RefusalReason> ofTasks(StreamsHeartbeat heartbeat) {
        StreamsHeartbeat.OffsetReport report = heartbeat.offsets();
        return heartbeat
                .tasks()
                .known()
                .flatMap(owned -> ClientLimit.OWNED_TASKS.check(owned.size()))
                .or(() -> ofOffsets(report.offsets()))
                .or(() -> ofOffsets(report.endOffsets()));
    }

    private static Optional<RefusalReason> ofOffsets(@Nullable List<TaskOffset> offsets) {
        return offsets == null
                ? Optional.empty()
                : ClientLimit.TASK_OFFSETS
                        .check(offsets.size())
                        .or(() -> ClientLimit.SUBTOPOLOGY_ID_LENGTH.check(
                                longest(offsets.stream().map(TaskOffset::subtopologyId))));
    }

    private static int longest(Stream<String> texts) {
        return texts.mapToInt(String::length).max().orElse(0);
    }
}
