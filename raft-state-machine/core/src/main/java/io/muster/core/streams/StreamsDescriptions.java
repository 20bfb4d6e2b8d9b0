package io.muster.core.streams;

import io.muster.core.message.GroupDescription;
import io.muster.core.message.GroupDescription.StaleSubtopology;
import io.muster.core.message.StreamsGroupRecord.MemberSet;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.KnownTopics;
import io.muster.core.streams.assignment.StreamsTargetAssignments;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMember;
import io.muster.core.topology.ConfiguredTopology;
import io.muster.core.value.Bytes;
import io.muster.core.value.topology.Topology;
import io.muster.core.versions.VersionRecords;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes Streams groups. */
final class StreamsDescriptions {
    private StreamsDescriptions() {}

    static GroupDescription describe(Group group, DecisionContext context) {
        StreamsGroup streams = StreamsGroup.of(group);
        Bytes description = streams.topology()
                .map(topology -> streams.topologies().descriptions().get(topology.epoch()))
                .orElse(Bytes.EMPTY);
        return new GroupDescription.Streams(
                group.id(),
                streams.state(),
                streams.groupEpoch(),
                streams.assignmentEpoch(),
                StreamsTargetAssignments.assignor(group, context.config()).name(),
                new GroupDescription.DescribedTopologies(topology(group, context), description, stale(streams)),
                streams.members().all().stream()
                        .map(StreamsDescriptions::describe)
                        .toList());
    }

    private static List<StaleSubtopology> stale(StreamsGroup group) {
        return group.runningTopologies().stream()
                .filter(topology -> topology.epoch() != VersionRecords.currentNumber(group))
                .flatMap(topology -> topology.subtopologies().stream()
                        .map(each -> new StaleSubtopology(topology.epoch(), each.id(), each.allSources())))
                .toList();
    }

    /**
     * With partition counts if the group is ready, else with those that the members sent. Patterns are resolved. Kafka knows no counts before a group's second
     * heartbeat.
     */
    private static @Nullable Topology topology(Group described, DecisionContext context) {
        StreamsGroup group = StreamsGroup.of(described);
        if (group.topology().isEmpty()) {
            return null;
        }
        Topology sent = group.topology().get();
        Topology resolved = group.topologies().indexOf(sent).topology();
        if (!group.isReady() || context.memory().streams().justCreated()) {
            return resolved;
        }
        ConfiguredTopology configured = group.configured(KnownTopics.of(described, context), sent);
        return configured.isReady() ? configured.topology() : resolved;
    }

    private static GroupDescription.DescribedStreamsMember describe(StreamsMember member) {
        MemberSet profile = member.profile();
        return new GroupDescription.DescribedStreamsMember(
                member.identity(),
                profile.topologyEpoch(),
                profile.processId(),
                profile.userEndpoint(),
                profile.clientTags(),
                new GroupDescription.ReportedOffsets(
                        member.offsets().offsets(), member.offsets().endOffsets()),
                member.current().assigned(),
                member.target());
    }
}
