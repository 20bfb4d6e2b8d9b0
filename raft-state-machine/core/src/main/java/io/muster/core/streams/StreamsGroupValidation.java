package io.muster.core.streams;

import io.muster.core.collection.Partitions;
import io.muster.core.group.GroupValidation;
import io.muster.core.message.Response.Refused;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.GroupDraft;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMember;
import io.muster.core.topology.ConfiguredTopology;
import io.muster.core.topology.TopologyValidation;
import io.muster.core.value.GroupError;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.assignment.TaskOffset;
import io.muster.core.value.topology.Topology;
import io.muster.core.versions.TopologyRules;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates a well-formed heartbeat against a Streams group, in the same order as Kafka. */
final class StreamsGroupValidation {
    private StreamsGroupValidation() {}

    /** Whether the heartbeat needs no validation and reports nothing new. */
    static boolean isValidKeepAlive(StreamsGroup group, StreamsHeartbeat heartbeat) {
        return GroupValidation.unchangedSender(group.members(), heartbeat)
                .filter(member -> mayBeReady(group, member))
                .isPresent();
    }

    static Optional<Refused> refusal(GroupDraft draft, StreamsHeartbeat heartbeat, TopologyRules rules) {
        StreamsGroup group = StreamsGroup.of(draft);
        return GroupValidation.refusal(draft, heartbeat)
                .or(() -> heartbeat.joins() ? rules.refusal(draft, heartbeat) : tasksRefusal(draft, group, heartbeat))
                .or(() -> offsetsRefusal(heartbeat));
    }

    private static Optional<Refused> tasksRefusal(GroupDraft draft, StreamsGroup group, StreamsHeartbeat heartbeat) {
        if (heartbeat.leaves()) {
            return Optional.empty();
        }
        StreamsMember member = group.members().get(heartbeat.memberId());
        if (heartbeat.tasks().known().isEmpty() && mayBeReady(group, member)) {
            return Optional.empty();
        }
        ConfiguredTopology configured = group.configured(draft, group.topologyOf(member));
        return configured
                .structuralError()
                .map(TopologyValidation::invalidTopology)
                .or(() -> heartbeat
                        .tasks()
                        .known()
                        .map(owned -> tasksToCheck(group, member, owned))
                        .flatMap(owned -> taskRefusal(configured, owned)));
    }

    /** With patterns, tasks cease to exist when a topic no longer matches. Their owner may not know that yet. */
    private static TaskAssignment tasksToCheck(StreamsGroup group, StreamsMember member, TaskAssignment owned) {
        boolean hasPatterns =
                !group.indexedTopologyOf(member.profile()).resolved().patterns().isEmpty();
        return hasPatterns ? owned.minus(member.held()) : owned;
    }

    /** Whether the member's topology has been validated, which rules out a structural flaw. */
    private static boolean mayBeReady(StreamsGroup group, StreamsMember member) {
        return group.status().validatedTopologyEpoch() == member.profile().topologyEpoch();
    }

    private static Optional<Refused> taskRefusal(ConfiguredTopology configured, TaskAssignment owned) {
        if (!configured.isReady()) {
            return Optional.empty();
        }
        return taskRefusal(configured, owned.active())
                .or(() -> taskRefusal(configured, owned.standby()))
                .or(() -> taskRefusal(configured, owned.warmup()));
    }

    private static Optional<Refused> taskRefusal(ConfiguredTopology configured, Partitions<String> tasks) {
        for (var entry : tasks.byKey().entrySet()) {
            Integer count = configured.taskCounts().get(entry.getKey());
            if (count == null) {
                return Refused.because(
                        GroupError.INVALID_REQUEST,
                        "Subtopology " + entry.getKey() + " does not exist in the topology.");
            }
            for (int task : entry.getValue()) {
                if (task < 0 || task >= count) {
                    return Refused.because(
                            GroupError.INVALID_REQUEST,
                            "Task " + task + " for subtopology " + entry.getKey()
                                    + " is invalid. Number of tasks for this subtopology: " + count);
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<Refused> offsetsRefusal(StreamsHeartbeat heartbeat) {
        StreamsHeartbeat.OffsetReport report = heartbeat.offsets();
        if (heartbeat.leaves() || report.equals(StreamsHeartbeat.OffsetReport.UNCHANGED)) {
            return Optional.empty();
        }
        return offsetsRefusal(report.offsets()).or(() -> offsetsRefusal(report.endOffsets()));
    }

    private static Optional<Refused> offsetsRefusal(@Nullable List<TaskOffset> offsets) {
        Set<Topology.TaskId> tasks = new HashSet<>();
        return Stream.ofNullable(offsets)
                .flatMap(List::stream)
                .filter(offset -> !tasks.add(new Topology.TaskId(offset.subtopologyId(), offset.partition())))
                .findFirst()
                .flatMap(offset -> Refused.because(
                        GroupError.INVALID_REQUEST,
                        "Task offsets contain a duplicate entry for subtopology " + offset.subtopologyId()
                                + " and partition " + offset.partition() + "."));
    }
}
