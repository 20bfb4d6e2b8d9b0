package io.muster.wire;

import io.muster.codec.value.TopologyCodec;
import io.muster.codec.value.ValueCodec;
import io.muster.core.message.GroupDescription;
import io.muster.core.message.GroupDescription.DescribedConsumerMember;
import io.muster.core.message.GroupDescription.DescribedStreamsMember;
import io.muster.rpc.proto.Wire;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** Translates descriptions of groups. */
final class DescriptionCodec {
    private DescriptionCodec() {}

    static Wire.DescribedConsumerGroup encode(GroupDescription.Consumer description) {
        Wire.DescribedConsumerGroup.Builder message = Wire.DescribedConsumerGroup.newBuilder()
                .setGroupId(description.groupId())
                .setState(description.state().name())
                .setGroupEpoch(description.groupEpoch())
                .setAssignmentEpoch(description.assignmentEpoch())
                .setAsClassic(description.asClassic())
                .setAssignorName(description.assignorName());
        description.members().forEach(member -> message.addMembers(encode(member)));
        description
                .topicNames()
                .forEach((id, name) -> message.addTopicNames(Wire.DescribedConsumerGroup.TopicName.newBuilder()
                        .setIdHigh(id.getMostSignificantBits())
                        .setIdLow(id.getLeastSignificantBits())
                        .setName(name)));
        return message.build();
    }

    static GroupDescription.Consumer decode(Wire.DescribedConsumerGroup message) {
        SortedMap<UUID, String> topicNames = new TreeMap<>();
        message.getTopicNamesList()
                .forEach(topic -> topicNames.put(new UUID(topic.getIdHigh(), topic.getIdLow()), topic.getName()));
        return new GroupDescription.Consumer(
                message.getGroupId(),
                NameCodec.decodeState(message.getState()),
                message.getGroupEpoch(),
                message.getAssignmentEpoch(),
                message.getAssignorName(),
                message.getMembersList().stream().map(DescriptionCodec::decode).toList(),
                topicNames,
                message.getAsClassic());
    }

    private static Wire.DescribedConsumerGroup.Member encode(DescribedConsumerMember member) {
        Wire.DescribedConsumerGroup.Member.Builder message = Wire.DescribedConsumerGroup.Member.newBuilder()
                .setMemberId(member.memberId())
                .setMemberEpoch(member.memberEpoch())
                .setClient(ValueCodec.encode(member.client()))
                .addAllSubscribedTopicNames(member.subscribedTopicNames())
                .setSubscribedTopicRegex(member.subscribedTopicRegex())
                .setAssignment(ValueCodec.encodeIds(member.assignment()))
                .setTargetAssignment(ValueCodec.encodeIds(member.targetAssignment()))
                .setClassic(member.classic());
        Optional.ofNullable(member.instanceId()).ifPresent(message::setInstanceId);
        Optional.ofNullable(member.rackId()).ifPresent(message::setRackId);
        return message.build();
    }

    private static DescribedConsumerMember decode(Wire.DescribedConsumerGroup.Member message) {
        return new DescribedConsumerMember(
                new GroupDescription.MemberIdentity(
                        message.getMemberId(),
                        message.hasInstanceId() ? message.getInstanceId() : null,
                        message.hasRackId() ? message.getRackId() : null,
                        message.getMemberEpoch(),
                        ValueCodec.decode(message.getClient())),
                message.getSubscribedTopicNamesList(),
                message.getSubscribedTopicRegex(),
                ValueCodec.decodeIds(message.getAssignment()),
                ValueCodec.decodeIds(message.getTargetAssignment()),
                message.getClassic());
    }

    static Wire.DescribedStreamsGroup encode(GroupDescription.Streams description) {
        Wire.DescribedStreamsGroup.Builder message = Wire.DescribedStreamsGroup.newBuilder()
                .setGroupId(description.groupId())
                .setState(description.state().name())
                .setGroupEpoch(description.groupEpoch())
                .setAssignmentEpoch(description.assignmentEpoch())
                .setAssignorName(description.assignorName())
                .setTopologyDescription(ValueCodec.encode(description.topologyDescription()));
        Optional.ofNullable(description.topology()).map(TopologyCodec::encode).ifPresent(message::setTopology);
        description
                .topologies()
                .stale()
                .forEach(each -> message.addStaleSubtopologiesBuilder()
                        .setTopologyEpoch(each.topologyEpoch())
                        .setId(each.id())
                        .addAllSources(each.sources()));
        description.members().forEach(member -> message.addMembers(encode(member)));
        return message.build();
    }

    static GroupDescription.Streams decode(Wire.DescribedStreamsGroup message) {
        return new GroupDescription.Streams(
                message.getGroupId(),
                NameCodec.decodeState(message.getState()),
                message.getGroupEpoch(),
                message.getAssignmentEpoch(),
                message.getAssignorName(),
                topologies(message),
                message.getMembersList().stream().map(DescriptionCodec::decode).toList());
    }

    private static GroupDescription.DescribedTopologies topologies(Wire.DescribedStreamsGroup message) {
        return new GroupDescription.DescribedTopologies(
                message.hasTopology() ? TopologyCodec.decode(message.getTopology()) : null,
                ValueCodec.decode(message.getTopologyDescription()),
                message.getStaleSubtopologiesList().stream()
                        .map(each -> new GroupDescription.StaleSubtopology(
                                each.getTopologyEpoch(), each.getId(), each.getSourcesList()))
                        .toList());
    }

    private static Wire.DescribedStreamsGroup.Member encode(DescribedStreamsMember member) {
        Wire.DescribedStreamsGroup.Member.Builder message = Wire.DescribedStreamsGroup.Member.newBuilder()
                .setMemberId(member.memberId())
                .setMemberEpoch(member.memberEpoch())
                .setClient(ValueCodec.encode(member.client()))
                .setTopologyEpoch(member.topologyEpoch())
                .setProcessId(member.processId())
                .addAllClientTags(ValueCodec.encodeEntries(member.clientTags()))
                .addAllTaskOffsets(ValueCodec.encodeOffsets(member.reported().offsets()))
                .addAllTaskEndOffsets(ValueCodec.encodeOffsets(member.reported().endOffsets()))
                .setAssignment(ValueCodec.encode(member.assignment()))
                .setTargetAssignment(ValueCodec.encode(member.targetAssignment()));
        Optional.ofNullable(member.instanceId()).ifPresent(message::setInstanceId);
        Optional.ofNullable(member.rackId()).ifPresent(message::setRackId);
        Optional.ofNullable(member.userEndpoint()).map(ValueCodec::encode).ifPresent(message::setUserEndpoint);
        return message.build();
    }

    private static DescribedStreamsMember decode(Wire.DescribedStreamsGroup.Member message) {
        return new DescribedStreamsMember(
                new GroupDescription.MemberIdentity(
                        message.getMemberId(),
                        message.hasInstanceId() ? message.getInstanceId() : null,
                        message.hasRackId() ? message.getRackId() : null,
                        message.getMemberEpoch(),
                        ValueCodec.decode(message.getClient())),
                message.getTopologyEpoch(),
                message.getProcessId(),
                message.hasUserEndpoint() ? ValueCodec.decode(message.getUserEndpoint()) : null,
                ValueCodec.decodeEntries(message.getClientTagsList()),
                new GroupDescription.ReportedOffsets(
                        ValueCodec.decodeOffsets(message.getTaskOffsetsList()),
                        ValueCodec.decodeOffsets(message.getTaskEndOffsetsList())),
                ValueCodec.decode(message.getAssignment()),
                ValueCodec.decode(message.getTargetAssignment()));
    }
}
