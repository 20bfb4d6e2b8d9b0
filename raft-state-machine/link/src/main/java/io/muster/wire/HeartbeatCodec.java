package io.muster.wire;

import io.muster.codec.proto.Values;
import io.muster.codec.value.TopologyCodec;
import io.muster.codec.value.ValueCodec;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.MemberHeartbeat.Delivery;
import io.muster.core.message.MemberHeartbeat.Sender;
import io.muster.core.message.MemberRequest.Connection;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.message.StreamsHeartbeat.OwnedTasks;
import io.muster.rpc.proto.Wire;
import java.util.Optional;

/** Translates heartbeats; a field that a client left out stays left out. */
final class HeartbeatCodec {
    private HeartbeatCodec() {}

    static Wire.ConsumerHeartbeat encode(ConsumerHeartbeat heartbeat) {
        Wire.ConsumerHeartbeat.Builder message = Wire.ConsumerHeartbeat.newBuilder()
                .setMemberId(heartbeat.memberId())
                .setMemberEpoch(heartbeat.memberEpoch())
                .setRebalanceTimeoutMillis(heartbeat.rebalanceTimeoutMillis())
                .setClient(ValueCodec.encode(heartbeat.client()))
                .setRepeated(heartbeat.repeated())
                .setMinIntervalMillis(heartbeat.delivery().minIntervalMillis())
                .setBacklogMillis(heartbeat.delivery().backlogMillis())
                .setApiVersion(heartbeat.apiVersion())
                .setPrincipal(heartbeat.sender().principal());
        Optional.ofNullable(heartbeat.instanceId()).ifPresent(message::setInstanceId);
        Optional.ofNullable(heartbeat.rackId()).ifPresent(message::setRackId);
        if (heartbeat.subscribedTopicNames() != null) {
            message.setSubscribedTopicNames(Values.Strings.newBuilder().addAllValues(heartbeat.subscribedTopicNames()));
        }
        Optional.ofNullable(heartbeat.subscribedTopicRegex()).ifPresent(message::setSubscribedTopicRegex);
        Optional.ofNullable(heartbeat.serverAssignor()).ifPresent(message::setServerAssignor);
        Optional.ofNullable(heartbeat.ownedPartitions())
                .map(ValueCodec::encodeIds)
                .ifPresent(message::setOwnedPartitions);
        return message.build();
    }

    static ConsumerHeartbeat decode(String groupId, Wire.ConsumerHeartbeat message) {
        return new ConsumerHeartbeat(
                new Sender(
                        groupId,
                        message.getMemberId(),
                        message.getMemberEpoch(),
                        message.hasInstanceId() ? message.getInstanceId() : null,
                        message.hasRackId() ? message.getRackId() : null,
                        message.getRebalanceTimeoutMillis(),
                        ValueCodec.decode(message.getClient()),
                        message.getApiVersion(),
                        message.getPrincipal()),
                message.hasSubscribedTopicNames()
                        ? message.getSubscribedTopicNames().getValuesList()
                        : null,
                message.hasSubscribedTopicRegex() ? message.getSubscribedTopicRegex() : null,
                message.hasServerAssignor() ? message.getServerAssignor() : null,
                message.hasOwnedPartitions() ? ValueCodec.decodeIds(message.getOwnedPartitions()) : null,
                new Delivery(
                        Connection.UNKNOWN,
                        message.getRepeated(),
                        message.getMinIntervalMillis(),
                        message.getBacklogMillis()));
    }

    static Wire.StreamsHeartbeat encode(StreamsHeartbeat heartbeat) {
        Wire.StreamsHeartbeat.Builder message = Wire.StreamsHeartbeat.newBuilder()
                .setMemberId(heartbeat.memberId())
                .setMemberEpoch(heartbeat.memberEpoch())
                .setEndpointInformationEpoch(heartbeat.endpointInformationEpoch())
                .setRebalanceTimeoutMillis(heartbeat.rebalanceTimeoutMillis())
                .setShutdownApplication(heartbeat.shutdownApplication())
                .setClient(ValueCodec.encode(heartbeat.client()))
                .setRepeated(heartbeat.repeated())
                .setMinIntervalMillis(heartbeat.delivery().minIntervalMillis())
                .setBacklogMillis(heartbeat.delivery().backlogMillis())
                .setApiVersion(heartbeat.apiVersion())
                .setPrincipal(heartbeat.sender().principal());
        Optional.ofNullable(heartbeat.instanceId()).ifPresent(message::setInstanceId);
        Optional.ofNullable(heartbeat.rackId()).ifPresent(message::setRackId);
        StreamsHeartbeat.ProcessDetails process = heartbeat.process();
        Optional.ofNullable(process.processId()).ifPresent(message::setProcessId);
        Optional.ofNullable(process.userEndpoint()).map(ValueCodec::encode).ifPresent(message::setUserEndpoint);
        if (process.clientTags() != null) {
            message.getClientTagsBuilder().addAllEntries(ValueCodec.encodeEntries(process.clientTags()));
        }
        OwnedTasks tasks = heartbeat.tasks();
        Optional.ofNullable(tasks.active()).map(ValueCodec::encodeNames).ifPresent(message::setActiveTasks);
        Optional.ofNullable(tasks.standby()).map(ValueCodec::encodeNames).ifPresent(message::setStandbyTasks);
        Optional.ofNullable(tasks.warmup()).map(ValueCodec::encodeNames).ifPresent(message::setWarmupTasks);
        Optional.ofNullable(heartbeat.topology()).map(TopologyCodec::encode).ifPresent(message::setTopology);
        StreamsHeartbeat.OffsetReport report = heartbeat.offsets();
        if (report.offsets() != null) {
            message.getTaskOffsetsBuilder().addAllValues(ValueCodec.encodeOffsets(report.offsets()));
        }
        if (report.endOffsets() != null) {
            message.getTaskEndOffsetsBuilder().addAllValues(ValueCodec.encodeOffsets(report.endOffsets()));
        }
        return message.build();
    }

    static StreamsHeartbeat decode(String groupId, Wire.StreamsHeartbeat message) {
        return new StreamsHeartbeat(
                new Sender(
                        groupId,
                        message.getMemberId(),
                        message.getMemberEpoch(),
                        message.hasInstanceId() ? message.getInstanceId() : null,
                        message.hasRackId() ? message.getRackId() : null,
                        message.getRebalanceTimeoutMillis(),
                        ValueCodec.decode(message.getClient()),
                        message.getApiVersion(),
                        message.getPrincipal()),
                message.getEndpointInformationEpoch(),
                message.hasTopology() ? TopologyCodec.decode(message.getTopology()) : null,
                decodeTasks(message),
                new StreamsHeartbeat.ProcessDetails(
                        message.hasProcessId() ? message.getProcessId() : null,
                        message.hasUserEndpoint() ? ValueCodec.decode(message.getUserEndpoint()) : null,
                        message.hasClientTags()
                                ? ValueCodec.decodeEntries(
                                        message.getClientTags().getEntriesList())
                                : null),
                new StreamsHeartbeat.OffsetReport(
                        message.hasTaskOffsets()
                                ? ValueCodec.decodeOffsets(
                                        message.getTaskOffsets().getValuesList())
                                : null,
                        message.hasTaskEndOffsets()
                                ? ValueCodec.decodeOffsets(
                                        message.getTaskEndOffsets().getValuesList())
                                : null),
                message.getShutdownApplication(),
                new Delivery(
                        Connection.UNKNOWN,
                        message.getRepeated(),
                        message.getMinIntervalMillis(),
                        message.getBacklogMillis()));
    }

    private static OwnedTasks decodeTasks(Wire.StreamsHeartbeat message) {
        return new OwnedTasks(
                message.hasActiveTasks() ? ValueCodec.decodeNames(message.getActiveTasks()) : null,
                message.hasStandbyTasks() ? ValueCodec.decodeNames(message.getStandbyTasks()) : null,
                message.hasWarmupTasks() ? ValueCodec.decodeNames(message.getWarmupTasks()) : null);
    }
}
