package io.muster.formatone;

import io.muster.codec.CommonRecordCodec;
import io.muster.codec.GroupRecordCodec;
import io.muster.codec.proto.Records;
import io.muster.codec.proto.Values;
import io.muster.codec.value.TopologyCodec;
import io.muster.codec.value.UnknownRecordException;
import io.muster.codec.value.ValueCodec;
import io.muster.core.collection.Partitions;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.ConsumerGroupRecord;
import io.muster.core.message.GroupRecord;
import io.muster.core.message.MemberProfile;
import io.muster.core.message.StreamsGroupRecord;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.claim.Claim;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.member.ClientInfo;
import io.muster.core.value.topology.Topology;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** Decodes the records of format 1. */
final class OldRecords {
    private OldRecords() {}

    /** @throws UnknownRecordException if it is of no kind that format 1 has */
    static GroupRecord decode(Old.Record old) {
        Records.Record.Builder same = Records.Record.newBuilder(); // for records that are the same in format 2
        return switch (old.getRecordCase()) {
            case GROUP_DELETED -> new CommonRecord.GroupDeleted();
            case CLAIM -> new CommonRecord.ClaimSet(claim(old.getClaim()));
            case HISTORY_APPENDED -> new CommonRecord.HistoryAppended(ValueCodec.decode(old.getHistoryAppended()));
            case HISTORY_FORGOTTEN -> new CommonRecord.HistoryForgotten();
            case CONFIGS ->
                new CommonRecord.ConfigsSet(
                        ValueCodec.decodeEntries(old.getConfigs().getEntriesList()));
            case TOPIC_BASIS -> GroupRecordCodec.decode(same.setTopicBasisSet(old.getTopicBasis()));
            case CONSUMER_GROUP -> GroupRecordCodec.decode(same.setConsumerGroupSet(old.getConsumerGroup()));
            case CONSUMER_MEMBER -> member(old.getConsumerMember());
            case CONSUMER_MEMBER_REMOVED ->
                new ConsumerGroupRecord.MemberRemoved(
                        old.getConsumerMemberRemoved().getName());
            case CONSUMER_TARGET ->
                new ConsumerGroupRecord.TargetSet(
                        old.getConsumerTarget().getMemberId(),
                        ids(old.getConsumerTarget().getPartitionsList()));
            case CONSUMER_CURRENT -> current(old.getConsumerCurrent());
            case PATTERN_RESOLVED ->
                new ConsumerGroupRecord.PatternResolved(
                        old.getPatternResolved().getPattern(),
                        new TreeSet<>(old.getPatternResolved().getTopicsList()));
            case PATTERN_FORGOTTEN ->
                new ConsumerGroupRecord.PatternForgotten(
                        old.getPatternForgotten().getName());
            case STREAMS_GROUP -> GroupRecordCodec.decode(same.setStreamsGroupSet(old.getStreamsGroup()));
            case TOPOLOGY -> new StreamsGroupRecord.TopologySet(topology(old.getTopology()));
            case TOPOLOGY_DESCRIPTION ->
                GroupRecordCodec.decode(same.setStreamsTopologyDescriptionSet(old.getTopologyDescription()));
            case TOPOLOGY_FORGOTTEN ->
                new StreamsGroupRecord.TopologyForgotten(
                        old.getTopologyForgotten().getEpoch());
            case STREAMS_MEMBER -> member(old.getStreamsMember());
            case STREAMS_MEMBER_REMOVED ->
                new StreamsGroupRecord.MemberRemoved(
                        old.getStreamsMemberRemoved().getName());
            case TASK_OFFSETS ->
                new StreamsGroupRecord.TaskOffsetsSet(
                        old.getTaskOffsets().getMemberId(),
                        ValueCodec.decodeOffsets(old.getTaskOffsets().getOffsetsList()),
                        ValueCodec.decodeOffsets(old.getTaskOffsets().getEndOffsetsList()));
            case STREAMS_TARGET ->
                new StreamsGroupRecord.TargetSet(
                        old.getStreamsTarget().getMemberId(),
                        tasks(old.getStreamsTarget().getTasks()));
            case STREAMS_CURRENT -> current(old.getStreamsCurrent());
            case RECORD_NOT_SET -> throw new UnknownRecordException("a record is of no kind that format 1 has");
        };
    }

    private static Claim claim(Old.Claim old) {
        return switch (old.getClaimCase()) {
            case NONE -> new Claim.None();
            case HELD ->
                new Claim.Held(
                        new ClaimIdentity(
                                old.getHeld().getMemberId(), old.getHeld().getGeneration()),
                        old.getHeld().getSessionTimeoutMillis());
            case LOST ->
                CommonRecordCodec.lostClaim(
                        old.getLost().getDetail(), old.getLost().getOpen());
            case CLAIM_NOT_SET -> throw new UnknownRecordException("a claim is of no kind that format 1 has");
        };
    }

    private static GroupRecord member(Old.ConsumerMember old) {
        return new ConsumerGroupRecord.MemberSet(
                new MemberProfile.Details(
                        old.getMemberId(),
                        old.hasInstanceId() ? old.getInstanceId() : null,
                        old.hasRackId() ? old.getRackId() : null,
                        new ClientInfo(old.getClientId(), old.getClientHost()),
                        old.getRebalanceTimeoutMillis()),
                old.getSubscribedTopicNamesList(),
                old.getSubscribedTopicRegex(),
                old.hasServerAssignor() ? old.getServerAssignor() : null);
    }

    private static GroupRecord member(Old.StreamsMember old) {
        return new StreamsGroupRecord.MemberSet(
                new MemberProfile.Details(
                        old.getMemberId(),
                        old.hasInstanceId() ? old.getInstanceId() : null,
                        old.hasRackId() ? old.getRackId() : null,
                        new ClientInfo(old.getClientId(), old.getClientHost()),
                        old.getRebalanceTimeoutMillis()),
                old.getTopologyEpoch(),
                old.getProcessId(),
                old.hasUserEndpoint() ? ValueCodec.decode(old.getUserEndpoint()) : null,
                ValueCodec.decodeEntries(old.getClientTagsList()));
    }

    private static GroupRecord current(Old.ConsumerCurrent old) {
        SortedMap<Integer, Partitions<UUID>> heldSince = new TreeMap<>();
        old.getHeldSinceList().forEach(held -> heldSince.put(held.getEpoch(), ids(held.getPartitionsList())));
        return new ConsumerGroupRecord.CurrentSet(
                old.getMemberId(),
                old.getMemberEpoch(),
                old.getPreviousMemberEpoch(),
                ids(old.getAssignedList()),
                ids(old.getPendingRevocationList()),
                heldSince);
    }

    private static GroupRecord current(Old.StreamsCurrent old) {
        return new StreamsGroupRecord.CurrentSet(
                old.getMemberId(),
                old.getMemberEpoch(),
                old.getPreviousMemberEpoch(),
                tasks(old.getAssigned()),
                tasks(old.getPendingRevocation()));
    }

    private static Partitions<UUID> ids(List<Values.IdPartitions.Entry> old) {
        return ValueCodec.decodeIds(
                Values.IdPartitions.newBuilder().addAllEntries(old).build());
    }

    private static TaskAssignment tasks(Old.Tasks old) {
        return new TaskAssignment(names(old.getActiveList()), names(old.getStandbyList()), names(old.getWarmupList()));
    }

    private static Partitions<String> names(List<Values.NamePartitions.Entry> old) {
        return ValueCodec.decodeNames(
                Values.NamePartitions.newBuilder().addAllEntries(old).build());
    }

    private static Topology topology(Old.Topology old) {
        return new Topology(
                old.getEpoch(),
                old.getSubtopologiesList().stream().map(OldRecords::subtopology).toList());
    }

    private static Topology.Subtopology subtopology(Old.Topology.Subtopology old) {
        return new Topology.Subtopology(
                old.getId(),
                old.getSourceTopicsList(),
                old.getSourceTopicRegexesList(),
                topics(old.getStateChangelogTopicsList()),
                old.getRepartitionSinkTopicsList(),
                topics(old.getRepartitionSourceTopicsList()),
                old.getCopartitionGroupsList().stream()
                        .map(TopologyCodec::decode)
                        .toList());
    }

    private static List<Topology.InternalTopic> topics(List<Old.Topology.InternalTopic> old) {
        return old.stream()
                .map(topic -> new Topology.InternalTopic(
                        topic.getName(),
                        topic.getPartitions(),
                        topic.getReplicationFactor(),
                        ValueCodec.decodeEntries(topic.getConfigsList())))
                .toList();
    }
}
