package io.muster.codec;

import static io.muster.codec.RecordWrites.newRecord;
import static io.muster.codec.RecordWrites.put;
import static io.muster.codec.RecordWrites.removeMember;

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
final class StreamsGroupRecordCodec {

    private StreamsGroupRecordCodec() {}

    static StoreBatch write(StoreBatch writes, StreamsGroupRecord record) {
        return switch (record) {
            case StreamsGroupRecord.CurrentSet set ->
                put(writes, Section.CURRENT.key(set.memberId()), newRecord().setStreamsCurrentSet(encode(set)));
            case StreamsGroupRecord.TargetSet set -> writeTarget(writes, set);
            case StreamsGroupRecord.TaskOffsetsSet set -> writeTaskOffsets(writes, set);
            case StreamsGroupRecord.GroupSet set ->
                put(writes, Section.GROUP.key(), newRecord().setStreamsGroupSet(encode(set)));
            case StreamsGroupRecord.MemberSet set ->
                put(writes, Section.MEMBER.key(set.memberId()), newRecord().setStreamsMemberSet(encode(set)));
            case StreamsGroupRecord.TopologySet(var topology) ->
                put(
                        writes,
                        Section.TOPOLOGY.key(topology.epoch()),
                        newRecord().setStreamsTopologySet(TopologyCodec.encode(topology)));
            case StreamsGroupRecord.TopologyForgotten(var topologyEpoch) ->
                writes.delete(Section.TOPOLOGY.key(topologyEpoch))
                        .delete(Section.TOPOLOGY_DESCRIPTION.key(topologyEpoch));
            case StreamsGroupRecord.TopologyDescriptionSet set -> writeTopologyDescription(writes, set);
            case StreamsGroupRecord.TopologyVersionSet(var version) ->
                put(
                        writes,
                        Section.TOPOLOGY_VERSION.key(version.number()),
                        newRecord().setStreamsTopologyVersionSet(TopologyVersionCodec.encode(version)));
            case StreamsGroupRecord.TopologyVersionForgotten(var number) ->
                writes.delete(Section.TOPOLOGY_VERSION.key(number));
            case StreamsGroupRecord.SourcePatternsSet set -> writeSourcePatterns(writes, set);
            case StreamsGroupRecord.ShutdownExemptionSet set -> writeShutdownExemption(writes, set);
            case StreamsGroupRecord.MemberRemoved(var memberId) -> removeMember(writes, memberId);
            case StreamsGroupRecord.FormerProcessSet set -> writeFormerProcess(writes, set);
            case StreamsGroupRecord.FormerProcessForgotten(var processId) ->
                writes.delete(Section.FORMER_PROCESS.key(processId));
        };
    }

    private static StoreBatch writeTopologyDescription(
            StoreBatch writes, StreamsGroupRecord.TopologyDescriptionSet set) {
        return put(
                writes,
                Section.TOPOLOGY_DESCRIPTION.key(set.topologyEpoch()),
                newRecord()
                        .setStreamsTopologyDescriptionSet(Records.StreamsTopologyDescriptionSet.newBuilder()
                                .setTopologyEpoch(set.topologyEpoch())
                                .setDescription(ValueCodec.encode(set.description()))));
    }

    private static StoreBatch writeSourcePatterns(StoreBatch writes, StreamsGroupRecord.SourcePatternsSet set) {
        if (set.matches().isEmpty()) {
            return writes.delete(Section.PATTERN.key());
        }
        Records.StreamsSourcePatternsSet.Builder message = Records.StreamsSourcePatternsSet.newBuilder();
        set.matches()
                .forEach((pattern, topics) ->
                        message.addPatternsBuilder().setPattern(pattern).addAllTopics(topics));
        return put(writes, Section.PATTERN.key(), newRecord().setStreamsSourcePatternsSet(message));
    }

    private static StoreBatch writeTaskOffsets(StoreBatch writes, StreamsGroupRecord.TaskOffsetsSet set) {
        return put(
                writes,
                Section.TASK_OFFSETS.key(set.memberId()),
                newRecord()
                        .setStreamsTaskOffsetsSet(Records.StreamsTaskOffsetsSet.newBuilder()
                                .addAllOffsets(ValueCodec.encodeOffsets(set.offsets()))
                                .addAllEndOffsets(ValueCodec.encodeOffsets(set.endOffsets()))));
    }

    private static StoreBatch writeShutdownExemption(StoreBatch writes, StreamsGroupRecord.ShutdownExemptionSet set) {
        byte[] key = Section.SHUTDOWN_EXEMPTION.key(set.memberId());
        return set.exempt()
                ? put(
                        writes,
                        key,
                        newRecord().setStreamsShutdownExemptionSet(Records.StreamsShutdownExemptionSet.newBuilder()))
                : writes.delete(key);
    }

    private static StoreBatch writeTarget(StoreBatch writes, StreamsGroupRecord.TargetSet set) {
        return put(
                writes,
                Section.TARGET.key(set.memberId()),
                newRecord()
                        .setStreamsTargetSet(
                                Records.StreamsTargetSet.newBuilder().setTasks(ValueCodec.encode(set.tasks()))));
    }

    private static StoreBatch writeFormerProcess(StoreBatch writes, StreamsGroupRecord.FormerProcessSet set) {
        Records.StreamsFormerProcessSet.Builder message =
                Records.StreamsFormerProcessSet.newBuilder().setReturned(set.returned());
        set.members()
                .forEach(member -> message.addMembers(Records.FormerTasks.newBuilder()
                        .setTasks(ValueCodec.encode(member.tasks()))
                        .setLeftAtEpoch(member.leftAtEpoch())
                        .setTopologyVersion(member.topologyVersion())));
        return put(
                writes, Section.FORMER_PROCESS.key(set.processId()), newRecord().setStreamsFormerProcessSet(message));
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
