package io.muster.core.streams.state;

import io.muster.core.message.StreamsGroupRecord;
import io.muster.core.topology.TopologyVersions;

/** Applies the facts about Streams groups. */
public final class StreamsGroupEvolver {
    private StreamsGroupEvolver() {}

    public static StreamsGroup evolve(StreamsGroup group, StreamsGroupRecord record) {
        return switch (record) {
            case StreamsGroupRecord.CurrentSet set ->
                group.withMembers(group.members().with(set));
            case StreamsGroupRecord.TargetSet(var memberId, var tasks) ->
                group.withMembers(group.members().withTarget(memberId, tasks));
            case StreamsGroupRecord.TaskOffsetsSet set ->
                group.withMembers(group.members().with(set));
            case StreamsGroupRecord.GroupSet set -> group.withStatus(set);
            case StreamsGroupRecord.MemberSet set ->
                group.withMembers(group.members().with(set));
            case StreamsGroupRecord.TopologySet(var topology) ->
                group.withTopologies(group.topologies().with(topology));
            case StreamsGroupRecord.TopologyForgotten(var topologyEpoch) ->
                group.withTopologies(group.topologies().without(topologyEpoch));
            case StreamsGroupRecord.TopologyDescriptionSet set ->
                group.withTopologies(group.topologies().with(set));
            case StreamsGroupRecord.TopologyVersionSet(var version) ->
                withVersions(group, group.topologies().versions().with(version));
            case StreamsGroupRecord.TopologyVersionForgotten(var number) ->
                withVersions(group, group.topologies().versions().without(number));
            case StreamsGroupRecord.SourcePatternsSet(var matches) ->
                group.withTopologies(group.topologies().withMatches(matches));
            case StreamsGroupRecord.ShutdownExemptionSet set ->
                group.withMembers(group.members().with(set));
            case StreamsGroupRecord.MemberRemoved(var memberId) ->
                group.withMembers(group.members().without(memberId));
            case StreamsGroupRecord.FormerProcessSet set ->
                group.withFormerProcesses(group.formerProcesses().with(set));
            case StreamsGroupRecord.FormerProcessForgotten(var processId) ->
                group.withFormerProcesses(group.formerProcesses().without(processId));
        };
    }

    private static StreamsGroup withVersions(StreamsGroup group, TopologyVersions versions) {
        return group.withTopologies(group.topologies().with(versions));
    }
}
