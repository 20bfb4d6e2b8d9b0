package io.muster.cluster.simulation.clients;

import io.muster.cluster.simulation.SimulatedCluster;
import io.muster.cluster.simulation.broker.SimulatedTopics;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.core.message.CommitCommand.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * One process of a classic consumer, with the Java client's reactions to errors. An eager one gives up all partitions before it joins. A
 * cooperative one keeps them, and joins again after it has given some up.
 */
final class ClassicClient {
    private static final int SESSION_MILLIS = 10_000;
    private static final int REBALANCE_MILLIS = 12_000;
    private static final int JOIN_TIMEOUT_MILLIS = 30_000;

    private final String groupId;
    private final String name;
    private final @Nullable String instanceId;
    private final String assignor;
    private final boolean cooperative;
    private final VirtualTime time;
    private final SimulatedCluster cluster;
    private final ClientChannel channel;
    private final OffsetPositions offsets;
    private String memberId = "";
    private int generation = -1;
    private Set<TopicPartition> owned = Set.of();

    /** How many partitions it has assigned, if it leads the group. */
    private OptionalInt assignedAsLeader = OptionalInt.empty();

    private boolean mustJoin = true;
    private boolean awaitsResponse;
    private boolean stopped;
    private long silentUntil;

    /** @param name unique to this process */
    ClassicClient(String groupId, String name, @Nullable String instanceId, String assignor, SimulatedCluster cluster) {
        this.assignor = assignor;
        this.groupId = groupId;
        this.name = name;
        this.instanceId = instanceId;
        this.cluster = cluster;
        this.time = cluster.time();
        this.cooperative = time.pick(3) > 0;
        this.channel = new ClientChannel(cluster, groupId, ClientChannel.BEYOND_FRESHNESS_MILLIS);
        this.offsets = new OffsetPositions(groupId, name, time.chance(20), channel, cluster);
        time.after(time.pick(500), this::live);
        cluster.prompts().add(groupId, this::commitIfStable);
    }

    /** The partitions that it reads; none while it rebalances. */
    Set<TopicPartition> reading() {
        return mustJoin ? Set.of() : owned;
    }

    /** A dynamic member leaves, unless it is killed. */
    void stop() {
        commitIfStable();
        stopped = true;
        offsets.hold(Set.of());
        if (instanceId == null && !memberId.isEmpty() && !time.chance(20)) {
            channel.send(
                    new LeaveGroupRequestData()
                            .setGroupId(groupId)
                            .setMembers(List.of(new MemberIdentity().setMemberId(memberId))),
                    LeaveGroupResponseData.class,
                    response -> channel.disconnect());
        } else {
            time.after(time.pick(100), channel::disconnect);
        }
    }

    private void live() {
        if (stopped) {
            return;
        }
        if (!awaitsResponse && time.now() >= silentUntil) {
            commitIfStable();
            mustJoin |= assignedAsLeader.isPresent()
                    && assignedAsLeader.getAsInt() < allPartitions().size();
            if (time.chance(mustJoin && !owned.isEmpty() ? 10 : 1)) {
                silentUntil = time.now() + 5_000 + time.pick(20_000);
            } else if (mustJoin) {
                join();
            } else {
                heartbeat();
            }
        }
        time.after(400 + time.pick(1_500), this::live);
    }

    private Set<TopicPartition> allPartitions() {
        return cluster.topics().partitionsOf(SimulatedTopics.LASTING);
    }

    private void commitIfStable() {
        if (!mustJoin && !stopped && time.now() >= silentUntil) {
            offsets.commit(memberId, generation);
        }
    }

    private void heartbeat() {
        HeartbeatRequestData request = new HeartbeatRequestData()
                .setGroupId(groupId)
                .setMemberId(memberId)
                .setGroupInstanceId(instanceId)
                .setGenerationId(generation);
        send(
                request,
                ClientChannel.TIMEOUT_MILLIS,
                HeartbeatResponseData.class,
                response -> onError(response.errorCode()));
    }

    private void join() {
        if (!cooperative) {
            hold(Set.of());
        }
        JoinGroupRequestData request = new JoinGroupRequestData()
                .setGroupId(groupId)
                .setMemberId(memberId)
                .setGroupInstanceId(instanceId)
                .setProtocolType(ConsumerProtocol.PROTOCOL_TYPE)
                .setSessionTimeoutMs(SESSION_MILLIS)
                .setRebalanceTimeoutMs(REBALANCE_MILLIS);
        request.protocols()
                .add(new JoinGroupRequestProtocol()
                        .setName(assignor)
                        .setMetadata(CooperativeAssignment.subscription(owned)));
        send(request, JOIN_TIMEOUT_MILLIS, JoinGroupResponseData.class, this::onJoined);
    }

    private void onJoined(JoinGroupResponseData response) {
        if (response.errorCode() == Errors.MEMBER_ID_REQUIRED.code()) {
            knownAs(response.memberId());
            join();
        } else if (response.errorCode() == Errors.NONE.code()) {
            boolean staysAtBroker =
                    !response.leader().isEmpty() && response.memberId().equals(memberId);
            if (staysAtBroker && instanceId != null && !owned.isEmpty() && response.generationId() > generation + 1) {
                cluster.checks().offsets().missedGeneration(groupId, name, time.now());
            }
            knownAs(response.memberId());
            generation = response.generationId();
            sync(response);
        } else {
            onError(response.errorCode());
        }
    }

    private void sync(JoinGroupResponseData joined) {
        SyncGroupRequestData request = new SyncGroupRequestData()
                .setGroupId(groupId)
                .setMemberId(memberId)
                .setGroupInstanceId(instanceId)
                .setGenerationId(generation)
                .setProtocolType(ConsumerProtocol.PROTOCOL_TYPE)
                .setProtocolName(assignor);
        boolean leads = memberId.equals(joined.leader());
        Map<String, Set<TopicPartition>> assigned = leads && !joined.skipAssignment()
                ? CooperativeAssignment.assign(joined.members(), allPartitions())
                : Map.of();
        assigned.forEach((id, partitions) -> request.assignments()
                .add(new SyncGroupRequestAssignment()
                        .setMemberId(id)
                        .setAssignment(CooperativeAssignment.write(partitions))));
        assignedAsLeader = leads
                ? OptionalInt.of(assigned.values().stream().mapToInt(Set::size).sum())
                : OptionalInt.empty();
        send(request, JOIN_TIMEOUT_MILLIS, SyncGroupResponseData.class, this::onSynced);
    }

    private void onSynced(SyncGroupResponseData response) {
        if (response.errorCode() != Errors.NONE.code()) {
            onError(response.errorCode());
            return;
        }
        Set<TopicPartition> assigned = CooperativeAssignment.read(response.assignment());
        mustJoin = !assigned.containsAll(owned);
        if (mustJoin) {
            offsets.commit(memberId, generation);
        }
        hold(assigned);
    }

    private <R extends ApiMessage> void send(
            ApiMessage request, long timeoutMillis, Class<R> type, Consumer<R> onResponse) {
        awaitsResponse = true;
        channel.send(request, timeoutMillis, type, response -> {
            awaitsResponse = false;
            time.trace("%s of %s, with %s, gets %s", name, groupId, owned, response);
            response.filter(any -> !stopped).ifPresent(onResponse);
        });
        if (time.chance(4)) {
            time.after(time.pick(20), channel::disconnect);
        }
    }

    private void onError(short code) {
        Errors error = Errors.forCode(code);
        switch (error) {
            case NONE -> {}
            case REBALANCE_IN_PROGRESS -> {
                commitIfStable();
                mustJoin = true;
            }
            case ILLEGAL_GENERATION -> lose(memberId);
            case UNKNOWN_MEMBER_ID -> lose("");
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS -> channel.disconnect();
            default -> {
                cluster.checks().migrations().ended(name, error);
                lose("");
            }
        }
    }

    private void lose(String nextMemberId) {
        if (cooperative ? !owned.isEmpty() : !mustJoin) {
            cluster.checks().migrations().lostPartitions(name);
        }
        hold(Set.of());
        memberId = nextMemberId;
        generation = -1;
        mustJoin = true;
    }

    private void knownAs(String id) {
        memberId = id;
        cluster.checks().offsets().commitsAs(groupId, id, name);
    }

    private void hold(Set<TopicPartition> next) {
        owned = next;
        offsets.hold(next);
    }
}
