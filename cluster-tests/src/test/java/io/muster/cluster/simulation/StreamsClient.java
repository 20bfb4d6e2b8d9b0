package io.muster.cluster.simulation;

import io.muster.core.collection.Partitions;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.StreamsHeartbeat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;

/** A Streams client with one subtopology: joins, runs tasks, commits, leaves, falls silent. Its network loses things. */
final class StreamsClient {
    private final String groupId;
    private final String id;
    private final VirtualTime time;
    private final ClientChannel channel;
    private final OffsetPositions offsets;
    private int epoch;

    /** The epoch at which it last got a task. */
    private int gainedAt;

    private List<Integer> active = List.of();
    private List<Integer> standby = List.of();
    private boolean sendsTasks = true;
    private boolean awaitsHeartbeat;
    private boolean gone;
    private boolean stopped;

    StreamsClient(String groupId, String id, boolean exactlyOnce, SimulatedCluster cluster) {
        this.groupId = groupId;
        this.id = id;
        this.time = cluster.time();
        this.channel = new ClientChannel(cluster, 0);
        this.offsets = new OffsetPositions(groupId, id, exactlyOnce, channel, cluster);
        time.after(time.pick(2_000), this::live);
        cluster.prompts().add(groupId, this::commitIfMember);
    }

    Set<TopicPartition> reading() {
        return SimulatedTopics.sources(Partitions.copyOf(Map.of(SimulatedTopics.SUBTOPOLOGY, active)));
    }

    /** Leaves for good. */
    void stop() {
        if (epoch > 0) {
            send(heartbeat(StreamsHeartbeat.LEAVE_EPOCH));
        }
        forget();
        gone = true;
        stopped = true;
    }

    /** A stream thread learns of a new epoch later than the heartbeat does, unless it comes with a task. */
    private void commitIfMember() {
        if (epoch > 0 && !gone) {
            offsets.commit(id, time.chance(25) ? gainedAt : epoch);
        }
    }

    private void live() {
        if (gone) {
            return;
        }
        if (epoch > 0 && time.chance(2)) {
            send(heartbeat(StreamsHeartbeat.LEAVE_EPOCH));
            rest(2_000 + time.pick(15_000));
            return;
        }
        if (time.chance(2)) {
            rest(8_000 + time.pick(30_000));
            return;
        }
        if (!awaitsHeartbeat) {
            send(heartbeat(epoch));
        }
        if (time.chance(60)) {
            commitIfMember();
        }
        time.after(400 + time.pick(2_000), this::live);
    }

    private void rest(long millis) {
        forget();
        gone = true;
        time.after(millis, () -> {
            gone = stopped;
            live();
        });
    }

    private void forget() {
        epoch = 0;
        active = List.of();
        standby = List.of();
        sendsTasks = true;
        offsets.hold(Set.of());
    }

    private StreamsGroupHeartbeatRequestData heartbeat(int memberEpoch) {
        StreamsGroupHeartbeatRequestData request = new StreamsGroupHeartbeatRequestData()
                .setGroupId(groupId)
                .setMemberId(id)
                .setMemberEpoch(memberEpoch);
        if (memberEpoch == 0) {
            request.setRebalanceTimeoutMs(8_000)
                    .setProcessId("process-of-" + id)
                    .setClientTags(List.of())
                    .setTopology(new StreamsGroupHeartbeatRequestData.Topology()
                            .setSubtopologies(List.of(new StreamsGroupHeartbeatRequestData.Subtopology()
                                    .setSubtopologyId(SimulatedTopics.SUBTOPOLOGY)
                                    .setSourceTopics(SimulatedTopics.LASTING.subList(0, 1)))));
        }
        if (memberEpoch == 0 || sendsTasks) {
            request.setActiveTasks(tasks(active))
                    .setStandbyTasks(tasks(standby))
                    .setWarmupTasks(List.of());
        }
        return request;
    }

    private static List<StreamsGroupHeartbeatRequestData.TaskIds> tasks(List<Integer> partitions) {
        return partitions.isEmpty()
                ? List.of()
                : List.of(new StreamsGroupHeartbeatRequestData.TaskIds()
                        .setSubtopologyId(SimulatedTopics.SUBTOPOLOGY)
                        .setPartitions(partitions));
    }

    private static List<Integer> partitions(List<StreamsGroupHeartbeatResponseData.TaskIds> tasks) {
        return tasks.stream().flatMap(each -> each.partitions().stream()).toList();
    }

    private void send(StreamsGroupHeartbeatRequestData request) {
        if (time.chance(3)) {
            channel.sendLateAndGiveUp(request);
            sendsTasks = true;
            return;
        }
        awaitsHeartbeat = true;
        channel.send(request, StreamsGroupHeartbeatResponseData.class, response -> {
            awaitsHeartbeat = false;
            // A response to a request of an earlier epoch is ignored, and may have carried an assignment.
            if (response.isEmpty() || time.chance(3) || request.memberEpoch() != epoch || gone) {
                sendsTasks = true;
            } else {
                onResponse(response.get());
            }
        });
    }

    private void onResponse(StreamsGroupHeartbeatResponseData response) {
        Errors error = Errors.forCode(response.errorCode());
        sendsTasks = error != Errors.NONE;
        if (error == Errors.NONE) {
            epoch = response.memberEpoch();
            if (response.activeTasks() != null) {
                run(partitions(response.activeTasks()), partitions(response.standbyTasks()));
            }
        } else if (error == Errors.FENCED_MEMBER_EPOCH
                || error == Errors.UNKNOWN_MEMBER_ID
                || error == Errors.GROUP_ID_NOT_FOUND) {
            forget();
        }
    }

    private void run(List<Integer> nextActive, List<Integer> nextStandby) {
        sendsTasks = !nextActive.equals(active) || !nextStandby.equals(standby);
        gainedAt = active.containsAll(nextActive) ? gainedAt : epoch;
        active = nextActive;
        standby = nextStandby;
        offsets.hold(reading());
    }
}
