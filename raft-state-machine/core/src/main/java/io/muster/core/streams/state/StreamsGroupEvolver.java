package io.muster.core.streams.state;

import io.muster.core.message.StreamsGroupRecord;
import io.muster.core.topology.TopologyVersions;

/** Applies the facts about Streams groups. */
public record StreamsGroupEvolver(StreamsGroup group) implements StreamsGroupRecord.Handler<StreamsGroup> {
    @Override
    public StreamsGroup on(StreamsGroupRecord.GroupSet set) {
        return group.withStatus(set);
    }

    @Override
    public StreamsGroup on(StreamsGroupRecord.TopologySet set) {
        return group.withTopologies(group.topologies().with(set.topology()));
    }

    @Override
    public StreamsGroup on(StreamsGroupRecord.TopologyForgotten forgotten) {
        return group.withTopologies(group.topologies().without(forgotten.topologyEpoch()));
    }

    @Override
    public StreamsGroup on(StreamsGroupRecord.TopologyDescriptionSet set) {
        return group.withTopologies(group.topologies().with(set));
    }

    @Override
    public StreamsGroup on(StreamsGroupRecord.TopologyVersionSet set) {
        return withVersions(group.topologies().versions().with(set.version()));
    }

    @Override
    public StreamsGroup on(StreamsGroupRecord.TopologyVersionForgotten forgotten) {
        return withVersions(group.topologies().versions().without(forgotten.number()));
    }

    private StreamsGroup withVersions(TopologyVersions versions) {
        return group.withTopologies(group.topologies().with(versions));
    }

    @Override
    public StreamsGroup on(StreamsGroupRecord.SourcePatternsSet set) {
        return group.withTopologies(group.topologies().withMatches(set.matches()));
    }

    @Override
    public StreamsGroup on(StreamsGroupRecord.MemberSet set) {
        return group.withMembers(group.members().with(set));
    }

    @Override
    public StreamsGroup on(StreamsGroupRecord.TaskOffsetsSet set) {
        return group.withMembers(group.members().with(set));
    }

    @Override
    public StreamsGroup on(StreamsGroupRecord.ShutdownExemptionSet set) {
        return group.withMembers(group.members().with(set));
    }

    @Override
    public StreamsGroup on(StreamsGroupRecord.MemberRemoved removed) {
        return group.withMembers(group.members().without(removed.memberId()));
    }

    @Override
    public StreamsGroup on(StreamsGroupRecord.FormerProcessSet set) {
        return group.withFormerProcesses(group.formerProcesses().with(set));
    }

    @Override
    public StreamsGroup on(StreamsGroupRecord.FormerProcessForgotten forgotten) {
        return group.withFormerProcesses(group.formerProcesses().without(forgotten.processId()));
    }

    @Override
    public StreamsGroup on(StreamsGroupRecord.TargetSet set) {
        return group.withMembers(group.members().withTarget(set.memberId(), set.tasks()));
    }

    @Override
    public StreamsGroup on(StreamsGroupRecord.CurrentSet set) {
        return group.withMembers(group.members().with(set));
    }
}
