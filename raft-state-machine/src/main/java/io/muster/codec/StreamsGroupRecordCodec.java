package io.muster.codec;

import io.muster.codec.proto.Records;
import io.muster.codec.value.TopologyCodec;
import io.muster.codec.value.ValueCodec;
import io.muster.core.collection.Partitions;
import io.muster.core.message.MemberProfile;
import io.muster.core.message.StreamsGroupRecord;
import io.muster.core.value.assignment.FormerTasks;
import io.muster.storage.StoreBatch;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Translates the records of Streams groups. */
record StreamsGroupRecordCodec(StoreBatch writes) implements RecordWriter, StreamsGroupRecord.Handler<StoreBatch> {

    @Override
    public StoreBatch on(StreamsGroupRecord.GroupSet set) {
        return put(Section.GROUP.key(), record().setStreamsGroupSet(encode(set)));
    }

    @Override
    public StoreBatch on(StreamsGroupRecord.TopologySet set) {
        return put(
                Section.TOPOLOGY.key(set.topology().epoch()),
                record().setStreamsTopologySet(TopologyCodec.encode(set.topology())));
    }

    @Override
    public StoreBatch on(StreamsGroupRecord.TopologyForgotten forgotten) {
        return writes.delete(Section.TOPOLOGY.key(forgotten.topologyEpoch()))
                .delete(Section.TOPOLOGY_DESCRIPTION.key(forgotten.topologyEpoch()));
    }

    @Override
    public StoreBatch on(StreamsGroupRecord.TopologyDescriptionSet set) {
        return put(
                Section.TOPOLOGY_DESCRIPTION.key(set.topologyEpoch()),
                record().setStreamsTopologyDescriptionSet(Records.StreamsTopologyDescriptionSet.newBuilder()
                        .setTopologyEpoch(set.topologyEpoch())
                        .setDescription(ValueCodec.encode(set.description()))));
    }

    @Override
    public StoreBatch on(StreamsGroupRecord.TopologyVersionSet set) {
        return put(
                Section.TOPOLOGY_VERSION.key(set.version().number()),
                record().setStreamsTopologyVersionSet(TopologyVersionCodec.encode(set.version())));
    }

    @Override
    public StoreBatch on(StreamsGroupRecord.TopologyVersionForgotten forgotten) {
        return writes.delete(Section.TOPOLOGY_VERSION.key(forgotten.number()));
    }

    @Override
    public StoreBatch on(StreamsGroupRecord.SourcePatternsSet set) {
        if (set.matches().isEmpty()) {
            return writes.delete(Section.PATTERN.key());
        }
        Records.StreamsSourcePatternsSet.Builder message = Records.StreamsSourcePatternsSet.newBuilder();
        set.matches()
                .forEach((pattern, topics) ->
                        message.addPatternsBuilder().setPattern(pattern).addAllTopics(topics));
        return put(Section.PATTERN.key(), record().setStreamsSourcePatternsSet(message));
    }

    @Override
    public StoreBatch on(StreamsGroupRecord.MemberSet set) {
        return put(Section.MEMBER.key(set.memberId()), record().setStreamsMemberSet(encode(set)));
    }

    @Override
    public StoreBatch on(StreamsGroupRecord.TaskOffsetsSet set) {
        return put(
                Section.TASK_OFFSETS.key(set.memberId()),
                record().setStreamsTaskOffsetsSet(Records.StreamsTaskOffsetsSet.newBuilder()
                        .addAllOffsets(ValueCodec.encodeOffsets(set.offsets()))
                        .addAllEndOffsets(ValueCodec.encodeOffsets(set.endOffsets()))));
    }

    @Override
    public StoreBatch on(StreamsGroupRecord.ShutdownExemptionSet set) {
        byte[] key = Section.SHUTDOWN_EXEMPTION.key(set.memberId());
        return set.exempt()
                ? put(key, record().setStreamsShutdownExemptionSet(Records.StreamsShutdownExemptionSet.newBuilder()))
                : writes.delete(key);
    }

    @Override
    public StoreBatch on(StreamsGroupRecord.MemberRemoved removed) {
        return GroupRecordCodec.removeMember(writes, removed.memberId());
    }

    @Override
    public StoreBatch on(StreamsGroupRecord.TargetSet set) {
        return put(
                Section.TARGET.key(set.memberId()),
                record().setStreamsTargetSet(
                                Records.StreamsTargetSet.newBuilder().setTasks(ValueCodec.encode(set.tasks()))));
    }

    @Override
    public StoreBatch on(StreamsGroupRecord.CurrentSet set) {
        return put(Section.CURRENT.key(set.memberId()), record().setStreamsCurrentSet(encode(set)));
    }

    @Override
    public StoreBatch on(StreamsGroupRecord.FormerProcessSet set) {
        Records.StreamsFormerProcessSet.Builder message =
                Records.StreamsFormerProcessSet.newBuilder().setReturned(set.returned());
        set.members()
                .forEach(member -> message.addMembers(Records.FormerTasks.newBuilder()
                        .setTasks(ValueCodec.encode(member.tasks()))
                        .setLeftAtEpoch(member.leftAtEpoch())
                        .setTopologyVersion(member.topologyVersion())));
        return put(Section.FORMER_PROCESS.key(set.processId()), record().setStreamsFormerProcessSet(message));
    }

    @Override
    public StoreBatch on(StreamsGroupRecord.FormerProcessForgotten forgotten) {
        return writes.delete(Section.FORMER_PROCESS.key(forgotten.processId()));
    }

    private static Records.StreamsGroupSet encode(StreamsGroupRecord.GroupSet set) {
        Records.StreamsGroupSet.Builder message = Records.StreamsGroupSet.newBuilder()
                .setGroupEpoch(set.groupEpoch())
                .setAssignmentEpoch(set.assignmentEpoch())
                .setAssignedAtMillis(set.assignedAtMillis())
                .setValidatedTopologyEpoch(set.validatedTopologyEpoch())
                .setNumStandbyReplicas(set.numStandbyReplicas())
                .addAllAssignmentConfigs(ValueCodec.encodeEntries(set.assignmentConfigs()))
                .setShutdownMemberId(set.shutdownMemberId());
        if (set.topologyInForce() != -1) {
            message.setTopologyInForce(set.topologyInForce());
        }
        return message.build();
    }

    private static Records.StreamsMemberSet encode(StreamsGroupRecord.MemberSet set) {
        Records.StreamsMemberSet.Builder message = Records.StreamsMemberSet.newBuilder()
                .setClient(ValueCodec.encode(set.client()))
                .setRebalanceTimeoutMillis(set.rebalanceTimeoutMillis())
                .setTopologyEpoch(set.topologyEpoch())
                .setProcessId(set.processId())
                .addAllClientTags(ValueCodec.encodeEntries(set.clientTags()));
        if (set.instanceId() != null) {
            message.setInstanceId(set.instanceId());
        }
        if (set.rackId() != null) {
            message.setRackId(set.rackId());
        }
        if (set.userEndpoint() != null) {
            message.setUserEndpoint(ValueCodec.encode(set.userEndpoint()));
        }
        return message.build();
    }

    private static Records.StreamsCurrentSet encode(StreamsGroupRecord.CurrentSet set) {
        Records.StreamsCurrentSet.Builder message = Records.StreamsCurrentSet.newBuilder()
                .setMemberEpoch(set.memberEpoch())
                .setPreviousMemberEpoch(set.previousMemberEpoch())
                .setAssigned(ValueCodec.encode(set.assigned()))
                .setPendingRevocation(ValueCodec.encode(set.pendingRevocation()));
        set.heldSince()
                .forEach((epoch, tasks) -> message.addHeldSince(
                        Records.EpochTasks.newBuilder().setEpoch(epoch).setTasks(ValueCodec.encodeNames(tasks))));
        return message.build();
    }

    static StreamsGroupRecord decode(Records.StreamsGroupSet message) {
        return new StreamsGroupRecord.GroupSet(
                message.getGroupEpoch(),
                message.getAssignmentEpoch(),
                message.getAssignedAtMillis(),
                message.getValidatedTopologyEpoch(),
                message.hasTopologyInForce() ? message.getTopologyInForce() : -1,
                message.getNumStandbyReplicas(),
                ValueCodec.decodeEntries(message.getAssignmentConfigsList()),
                message.getShutdownMemberId());
    }

    static StreamsGroupRecord decode(Records.StreamsSourcePatternsSet message) {
        TreeMap<String, SortedSet<String>> matches = new TreeMap<>();
        message.getPatternsList().forEach(each -> matches.put(each.getPattern(), new TreeSet<>(each.getTopicsList())));
        return new StreamsGroupRecord.SourcePatternsSet(matches);
    }

    static StreamsGroupRecord decode(Records.StreamsTopologyDescriptionSet message) {
        return new StreamsGroupRecord.TopologyDescriptionSet(
                message.getTopologyEpoch(), ValueCodec.decode(message.getDescription()));
    }

    static StreamsGroupRecord decode(String memberId, Records.StreamsMemberSet message) {
        return new StreamsGroupRecord.MemberSet(
                new MemberProfile.Details(
                        memberId,
                        message.hasInstanceId() ? message.getInstanceId() : null,
                        message.hasRackId() ? message.getRackId() : null,
                        ValueCodec.decode(message.getClient()),
                        message.getRebalanceTimeoutMillis()),
                message.getTopologyEpoch(),
                message.getProcessId(),
                message.hasUserEndpoint() ? ValueCodec.decode(message.getUserEndpoint()) : null,
                ValueCodec.decodeEntries(message.getClientTagsList()));
    }

    static StreamsGroupRecord decode(String memberId, Records.StreamsTaskOffsetsSet message) {
        return new StreamsGroupRecord.TaskOffsetsSet(
                memberId,
                ValueCodec.decodeOffsets(message.getOffsetsList()),
                ValueCodec.decodeOffsets(message.getEndOffsetsList()));
    }

    static StreamsGroupRecord decode(String processId, Records.StreamsFormerProcessSet message) {
        List<FormerTasks> members = message.getMembersList().stream()
                .map(member -> new FormerTasks(
                        ValueCodec.decode(member.getTasks()), member.getLeftAtEpoch(), member.getTopologyVersion()))
                .toList();
        return new StreamsGroupRecord.FormerProcessSet(processId, members, message.getReturned());
    }

    static StreamsGroupRecord decode(String memberId, Records.StreamsTargetSet message) {
        return new StreamsGroupRecord.TargetSet(memberId, ValueCodec.decode(message.getTasks()));
    }

    static StreamsGroupRecord decode(String memberId, Records.StreamsCurrentSet message) {
        TreeMap<Integer, Partitions<String>> heldSince = new TreeMap<>();
        message.getHeldSinceList()
                .forEach(held -> heldSince.put(held.getEpoch(), ValueCodec.decodeNames(held.getTasks())));
        return new StreamsGroupRecord.CurrentSet(
                memberId,
                message.getMemberEpoch(),
                message.getPreviousMemberEpoch(),
                ValueCodec.decode(message.getAssigned()),
                ValueCodec.decode(message.getPendingRevocation()),
                heldSince);
    }
}
