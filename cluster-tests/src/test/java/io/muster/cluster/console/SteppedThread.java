package io.muster.cluster.console;

import io.muster.cluster.kafka.RawKafka;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;

/** A stream thread that sends a heartbeat only when the test says so, and processes nothing. */
final class SteppedThread {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final RawKafka gateway;
    private final StreamsGroupHeartbeatRequestData request;

    /** @param name its member id, process id and client id */
    SteppedThread(RawKafka gateway, String groupId, String name, List<Subtopology> subtopologies) {
        this.gateway = gateway;
        this.request = new StreamsGroupHeartbeatRequestData()
                .setGroupId(groupId)
                .setMemberId(name)
                .setProcessId(name)
                .setRebalanceTimeoutMs(600_000)
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of())
                .setTopology(new Topology().setSubtopologies(subtopologies));
    }

    /** A binary tree, in which subtopology 0 reads the topic and each other one a repartition topic. Only the last one has a store. */
    static List<Subtopology> tree(String groupId, String topic, int size, String store) {
        List<Subtopology> all = IntStream.range(0, size)
                .mapToObj(id -> new Subtopology().setSubtopologyId(Integer.toString(id)))
                .toList();
        all.get(0).sourceTopics().add(topic);
        for (int id = 1; id < size; id++) {
            String repartition = groupId + "-step-" + id + "-repartition";
            all.get((id - 1) / 2).repartitionSinkTopics().add(repartition);
            all.get(id).repartitionSourceTopics().add(new TopicInfo().setName(repartition));
        }
        all.get(size - 1).stateChangelogTopics().add(new TopicInfo().setName(groupId + "-" + store + "-changelog"));
        return all;
    }

    /** Joins, or acknowledges the last assignment. Returns the number of active tasks that it has then. */
    int heartbeat() {
        heartbeatUntil(Errors.NONE);
        return request.activeTasks().stream()
                .mapToInt(tasks -> tasks.partitions().size())
                .sum();
    }

    void heartbeatUntil(Errors expected) {
        Awaitility.await("a heartbeat that gets " + expected)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(LIMIT)
                .until(this::send, expected::equals);
    }

    private Errors send() {
        StreamsGroupHeartbeatResponseData response = gateway.named(request.memberId())
                .call(ApiKeys.STREAMS_GROUP_HEARTBEAT, 1, request, StreamsGroupHeartbeatResponseData.class);
        if (response.errorCode() == Errors.NONE.code()) {
            request.setMemberEpoch(response.memberEpoch()).setTopology(null);
        }
        if (response.activeTasks() != null) {
            request.setActiveTasks(response.activeTasks().stream()
                    .map(tasks -> new TaskIds()
                            .setSubtopologyId(tasks.subtopologyId())
                            .setPartitions(tasks.partitions()))
                    .toList());
        }
        return Errors.forCode(response.errorCode());
    }
}
