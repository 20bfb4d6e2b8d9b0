package io.muster.core.streams;

import io.muster.core.MeteredGroup;
import io.muster.core.collection.Partitions;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.message.Response.StreamsHeartbeatResponse;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.message.StreamsHeartbeat.OffsetReport;
import io.muster.core.message.StreamsHeartbeat.OwnedTasks;
import io.muster.core.message.StreamsHeartbeat.ProcessDetails;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.GroupState;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.member.ClientInfo;
import io.muster.core.value.topology.Topology;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The members of a {@link MeteredGroup}. Each takes and gives up tasks as soon as it is told to. */
public final class StreamsApplication {
    private static final OwnedTasks NO_TASKS = new OwnedTasks(Partitions.none(), Partitions.none(), Partitions.none());

    private final MeteredGroup group;
    private final TreeMap<String, Known> members = new TreeMap<>();

    private record Known(int epoch, int endpointEpoch, TaskAssignment tasks) {}

    /** Switches the group's initial delay off. */
    public StreamsApplication(MeteredGroup group) {
        this.group = group;
        group.config(GroupConfigs.STREAMS_INITIAL_REBALANCE_DELAY, "0");
    }

    /** Gives all topics of a topology this partition count. */
    public void createTopics(Topology topology, int partitions) {
        group.topics(topology.requiredTopics().stream().collect(Collectors.toMap(name -> name, name -> partitions)));
    }

    /** Creates the topics of a topology in {@link TopologyNotation}, and has a member join with it. */
    public Response deploy(String memberId, String subtopologies) {
        Topology topology = TopologyNotation.parse(0, subtopologies);
        createTopics(topology, 1);
        return group.decide(join(memberId, topology));
    }

    public static StreamsHeartbeat join(String id, Topology topology, ProcessDetails process) {
        return new StreamsHeartbeat(sender(id, 0), 0, topology, NO_TASKS, process, OffsetReport.UNCHANGED, false);
    }

    /** The join of a member that is alone in its process. */
    public static StreamsHeartbeat join(String id, Topology topology) {
        return join(id, topology, new ProcessDetails(id, null, null));
    }

    StreamsHeartbeat heartbeat(String id, OffsetReport offsets) {
        Known known = known(id);
        OwnedTasks owned = new OwnedTasks(
                known.tasks().active(), known.tasks().standby(), known.tasks().warmup());
        return new StreamsHeartbeat(
                sender(id, known.epoch()),
                known.endpointEpoch(),
                null,
                owned,
                ProcessDetails.UNCHANGED,
                offsets,
                false);
    }

    static StreamsHeartbeat leave(String id) {
        return new StreamsHeartbeat(
                sender(id, -1), 0, null, OwnedTasks.UNCHANGED, ProcessDetails.UNCHANGED, OffsetReport.UNCHANGED, false);
    }

    static MemberHeartbeat.Sender sender(String id, int epoch) {
        return new MemberHeartbeat.Sender(
                MeteredGroup.GROUP, id, epoch, null, null, epoch == 0 ? 60_000 : -1, new ClientInfo("c", "/h"), 1);
    }

    List<String> memberIds() {
        return List.copyOf(members.keySet());
    }

    int epochOf(String id) {
        return known(id).epoch();
    }

    TaskAssignment tasksOf(String id) {
        return known(id).tasks();
    }

    /** Sends heartbeats in one batch, and fails if one is refused. */
    public List<StreamsHeartbeatResponse> send(List<StreamsHeartbeat> heartbeats) {
        return group.decide(heartbeats).stream().map(this::onResponse).toList();
    }

    StreamsHeartbeatResponse send(StreamsHeartbeat heartbeat) {
        return onResponse(group.decide(heartbeat));
    }

    /** One heartbeat of each member. */
    List<StreamsHeartbeatResponse> round() {
        return send(memberIds().stream()
                .map(id -> heartbeat(id, OffsetReport.UNCHANGED))
                .toList());
    }

    /** Sends heartbeats until the group is stable, and fails if that takes too many. */
    public void settle() {
        for (int round = 0; round < 10; round++) {
            round();
            if (group.group().typed().state() == GroupState.STABLE) {
                return;
            }
        }
        throw new AssertionError("The group stays " + group.group().typed().state());
    }

    private Known known(String id) {
        return Objects.requireNonNull(members.get(id));
    }

    private StreamsHeartbeatResponse onResponse(Response response) {
        if (!(response instanceof StreamsHeartbeatResponse answer)) {
            throw new AssertionError(response);
        }
        if (answer.memberEpoch() < 0) {
            members.remove(answer.memberId());
        } else {
            TaskAssignment tasks = Objects.requireNonNullElseGet(answer.assignment(), () -> tasksOf(answer.memberId()));
            members.put(
                    answer.memberId(),
                    new Known(answer.memberEpoch(), answer.endpointInformation().epoch(), tasks));
        }
        return answer;
    }
}
