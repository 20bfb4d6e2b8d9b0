package io.muster.bench.load;

import java.util.List;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Readable;

/** Members of Streams groups (KIP-1071) with one stateless subtopology. Every member is a process of its own. */
final class StreamsMemberCodec implements MemberCodec {
    private static final String SUBTOPOLOGY = "0";

    @Override
    public String name() {
        return "Streams";
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.STREAMS_GROUP_HEARTBEAT;
    }

    @Override
    public ApiMessage encode(Request request) {
        StreamsGroupHeartbeatRequestData data = new StreamsGroupHeartbeatRequestData()
                .setGroupId(request.groupId())
                .setMemberId(request.memberId())
                .setMemberEpoch(request.epoch());
        if (request.epoch() == JOIN_EPOCH) {
            Subtopology subtopology = new Subtopology()
                    .setSubtopologyId(SUBTOPOLOGY)
                    .setSourceTopics(List.of(request.topic().name()));
            data.setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MILLIS)
                    .setProcessId("process-" + request.memberId())
                    .setClientTags(List.of())
                    .setTopology(new Topology().setSubtopologies(List.of(subtopology)));
        }
        List<Integer> owned = request.owned();
        if (owned != null) {
            TaskIds tasks = new TaskIds().setSubtopologyId(SUBTOPOLOGY).setPartitions(owned);
            data.setActiveTasks(owned.isEmpty() ? List.of() : List.of(tasks))
                    .setStandbyTasks(List.of())
                    .setWarmupTasks(List.of());
        }
        return data;
    }

    @Override
    public Response decode(Readable body, short version) {
        StreamsGroupHeartbeatResponseData data = new StreamsGroupHeartbeatResponseData(body, version);
        List<Integer> assigned = data.activeTasks() == null
                ? null
                : data.activeTasks().stream()
                        .flatMap(tasks -> tasks.partitions().stream())
                        .sorted()
                        .toList();
        return new Response(Errors.forCode(data.errorCode()), data.memberEpoch(), assigned, data.heartbeatIntervalMs());
    }
}
