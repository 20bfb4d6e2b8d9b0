package io.muster.simulation;

import io.muster.core.collection.Partitions;
import io.muster.core.message.MemberHeartbeat.Sender;
import io.muster.core.message.Response;
import io.muster.core.message.Response.StreamsHeartbeatResponse;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.message.StreamsHeartbeat.OwnedTasks;
import io.muster.core.value.ClientInfo;
import io.muster.core.value.GroupError;
import io.muster.core.value.TaskAssignment;
import io.muster.core.value.Topology;
import io.muster.core.value.Topology.Subtopology;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** A Streams client with one subtopology: joins, runs tasks, commits, leaves, falls silent. Its network loses things. */
final class StreamsClient {
    static final Topology TOPOLOGY = new Topology(
            0,
            List.of(new Subtopology(
                    SimulatedTopics.SUBTOPOLOGY,
                    List.of(SimulatedTopics.LASTING.get(0)),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of())));

    private final String groupId;
    private final String id;
    private final VirtualTime time;
    private final SimulatedCluster cluster;
    private final HeartbeatConnection connection;
    private final OffsetPositions offsets;
    private int epoch;
    /** The epoch at which it last got a task. */
    private int gainedAt;

    private TaskAssignment running = TaskAssignment.EMPTY;
    private boolean tellAll = true;
    private boolean gone;

    StreamsClient(String groupId, String id, boolean exactlyOnce, SimulatedCluster cluster) {
        this.groupId = groupId;
        this.id = id;
        this.time = cluster.time();
        this.cluster = cluster;
        this.connection = new HeartbeatConnection(cluster);
        this.offsets = new OffsetPositions(groupId, id, exactlyOnce, time, cluster);
        time.after(time.pick(2_000), this::live);
        cluster.prompts().add(groupId, this::commitIfMember);
    }

    private void commitIfMember() {
        if (epoch > 0 && !gone) {
            commit();
        }
    }

    /** A stream thread learns of a new epoch later than the heartbeat does, unless it comes with a task. */
    private void commit() {
        offsets.commit(time.chance(25) ? gainedAt : epoch);
    }

    private void live() {
        if (gone) {
            return;
        }
        if (epoch > 0 && time.chance(2)) {
            send(heartbeat(StreamsHeartbeat.LEAVE_EPOCH), epoch);
            rest(2_000 + time.pick(15_000));
            return;
        }
        if (time.chance(2)) {
            rest(8_000 + time.pick(30_000));
            return;
        }
        send(heartbeat(epoch), epoch);
        if (epoch > 0 && !running.active().isEmpty() && time.chance(60)) {
            commit();
        }
        time.after(400 + time.pick(2_000), this::live);
    }

    private void rest(long millis) {
        forget();
        gone = true;
        time.after(millis, () -> {
            gone = false;
            live();
        });
    }

    private void forget() {
        epoch = 0;
        running = TaskAssignment.EMPTY;
        tellAll = true;
        offsets.hold(Set.of());
    }

    private StreamsHeartbeat heartbeat(int memberEpoch) {
        boolean joins = memberEpoch == 0;
        return new StreamsHeartbeat(
                new Sender(
                        groupId,
                        id,
                        memberEpoch,
                        null,
                        null,
                        joins ? 8_000 : -1,
                        new ClientInfo("sim", "/127.0.0.1"),
                        1),
                0,
                joins ? TOPOLOGY : null,
                joins || tellAll
                        ? new OwnedTasks(running.active(), running.standby(), Partitions.none())
                        : OwnedTasks.UNCHANGED,
                new StreamsHeartbeat.ProcessDetails(
                        joins ? "process-of-" + id : null, null, joins ? new TreeMap<>() : null),
                new StreamsHeartbeat.OffsetReport(null, null),
                false);
    }

    private void send(StreamsHeartbeat heartbeat, int sentEpoch) {
        boolean answerLost = time.chance(3);
        if (time.chance(3)) {
            connection.giveUp(heartbeat);
            tellAll = true;
            return;
        }
        connection.send(heartbeat, (sentAt, response) -> {
            if (response instanceof StreamsHeartbeatResponse answer && answer.memberEpoch() > 0) {
                TaskAssignment told = answer.assignment() == null ? TaskAssignment.EMPTY : answer.assignment();
                cluster.checks()
                        .groups()
                        .replied(
                                groupId,
                                new GroupChecks.Told(id, answer.memberEpoch(), SimulatedTopics.sources(told.active())),
                                sentAt);
            }
            time.after(time.pick(20), () -> {
                // An answer to a request of an earlier epoch is ignored, and may have carried an assignment.
                if (answerLost || sentEpoch != epoch) {
                    tellAll = true;
                } else if (!gone) {
                    hear(response);
                }
            });
        });
    }

    private void hear(Response response) {
        if (response instanceof StreamsHeartbeatResponse answer) {
            tellAll = false;
            epoch = answer.memberEpoch();
            TaskAssignment next = answer.assignment();
            if (next != null) {
                tellAll = !next.equals(running);
                gainedAt = running.active().containsAll(next.active()) ? gainedAt : epoch;
                running = next;
                offsets.hold(SimulatedTopics.sources(running.active()));
            }
        } else if (response instanceof Response.Refused refused) {
            tellAll = true;
            if (refused.error() == GroupError.FENCED_MEMBER_EPOCH
                    || refused.error() == GroupError.UNKNOWN_MEMBER_ID
                    || refused.error() == GroupError.GROUP_ID_NOT_FOUND) {
                forget();
            }
        }
    }
}
