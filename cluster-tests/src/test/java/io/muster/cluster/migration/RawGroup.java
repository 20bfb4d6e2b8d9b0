package io.muster.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.RawKafka;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/** A group of one static classic member, which a member of the consumer protocol joins and leaves. Each step has a connection of its own. */
final class RawGroup {
    private static final String INSTANCE = "classic";
    private static final int TIMEOUT_MILLIS = 600_000;

    private final String id;
    private final String topic;
    private final int port;
    private String memberId = "";
    private int generation;
    private long offset;

    /** @param port of a gateway, in front of a single broker */
    RawGroup(String id, String topic, int port) {
        this.id = id;
        this.topic = topic;
        this.port = port;
    }

    String id() {
        return id;
    }

    /** The classic member's last commit. */
    long offset() {
        return offset;
    }

    /** The classic member joins without partitions, gives itself partition 0 and commits it. */
    void joinClassic() {
        try (RawKafka gateway = RawKafka.reconnecting(port)) {
            until("has a coordinator", () -> findCoordinator(gateway));
            until("is joined", () -> join(gateway));
            assertThat(sync(gateway)).as("the sync of %s", id).isEqualTo(Errors.NONE);
        }
        commit(topic);
    }

    /** The modern member founds the group, and the classic one joins as soon as the broker lists the claim. Returns its first answer that
     * is not retriable. */
    Errors joinTogether(int brokerPort) {
        try (RawKafka classic = RawKafka.reconnecting(port);
                RawKafka modern = RawKafka.reconnecting(port);
                RawKafka broker = new RawKafka(brokerPort)) {
            until("has a coordinator", () -> findCoordinator(classic));
            CompletableFuture<Void> beat = CompletableFuture.runAsync(
                    () -> until("is founded", () -> heartbeat(modern, 0)), task -> new Thread(task, id).start());
            await().pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(1))
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> hasMembers(broker) || beat.isCompletedExceptionally());
            Errors answer = settled("is joined", () -> join(classic));
            beat.join();
            return answer;
        }
    }

    /** The classic member must still be known at its generation afterwards. */
    void joinModern() {
        try (RawKafka gateway = RawKafka.reconnecting(port)) {
            until("is upgraded", () -> heartbeat(gateway, 0));
        }
        commit(topic);
    }

    void leaveModern() {
        try (RawKafka gateway = RawKafka.reconnecting(port)) {
            until("is left", () -> heartbeat(gateway, -1));
        }
        commit(topic);
    }

    void commit(String ofTopic) {
        OffsetCommitRequestData request = new OffsetCommitRequestData()
                .setGroupId(id)
                .setMemberId(memberId)
                .setGroupInstanceId(INSTANCE)
                .setGenerationIdOrMemberEpoch(generation)
                .setTopics(List.of(new OffsetCommitRequestData.OffsetCommitRequestTopic()
                        .setName(ofTopic)
                        .setPartitions(List.of(new OffsetCommitRequestData.OffsetCommitRequestPartition()
                                .setCommittedOffset(++offset)))));
        try (RawKafka gateway = RawKafka.reconnecting(port)) {
            until(
                    "commits",
                    () -> Errors.forCode(gateway.call(ApiKeys.OFFSET_COMMIT, 8, request, OffsetCommitResponseData.class)
                            .topics()
                            .get(0)
                            .partitions()
                            .get(0)
                            .errorCode()));
        }
    }

    private boolean hasMembers(RawKafka broker) {
        DescribeGroupsRequestData request = new DescribeGroupsRequestData().setGroups(List.of(id));
        return !broker.call(ApiKeys.DESCRIBE_GROUPS, 4, request, DescribeGroupsResponseData.class)
                .groups()
                .get(0)
                .members()
                .isEmpty();
    }

    private Errors findCoordinator(RawKafka gateway) {
        FindCoordinatorRequestData request = new FindCoordinatorRequestData().setKey(id);
        return Errors.forCode(gateway.call(ApiKeys.FIND_COORDINATOR, 3, request, FindCoordinatorResponseData.class)
                .errorCode());
    }

    private Errors join(RawKafka gateway) {
        JoinGroupRequestData request = new JoinGroupRequestData()
                .setGroupId(id)
                .setGroupInstanceId(INSTANCE)
                .setMemberId(memberId)
                .setProtocolType("consumer")
                .setSessionTimeoutMs(TIMEOUT_MILLIS)
                .setRebalanceTimeoutMs(TIMEOUT_MILLIS);
        request.protocols()
                .add(new JoinGroupRequestData.JoinGroupRequestProtocol()
                        .setName("range")
                        .setMetadata(Utils.toArray(
                                ConsumerProtocol.serializeSubscription(new Subscription(List.of(topic))))));
        JoinGroupResponseData answer = gateway.call(ApiKeys.JOIN_GROUP, 5, request, JoinGroupResponseData.class);
        Errors error = Errors.forCode(answer.errorCode());
        if (error == Errors.UNKNOWN_MEMBER_ID && !memberId.isEmpty()) {
            memberId = "";
            return join(gateway);
        }
        if (error == Errors.NONE) {
            memberId = answer.memberId();
            generation = answer.generationId();
        }
        return error;
    }

    private Errors sync(RawKafka gateway) {
        Assignment assignment = new Assignment(List.of(new TopicPartition(topic, 0)));
        SyncGroupRequestData request = new SyncGroupRequestData()
                .setGroupId(id)
                .setGroupInstanceId(INSTANCE)
                .setMemberId(memberId)
                .setGenerationId(generation)
                .setAssignments(List.of(new SyncGroupRequestData.SyncGroupRequestAssignment()
                        .setMemberId(memberId)
                        .setAssignment(Utils.toArray(ConsumerProtocol.serializeAssignment(assignment)))));
        return Errors.forCode(gateway.call(ApiKeys.SYNC_GROUP, 3, request, SyncGroupResponseData.class)
                .errorCode());
    }

    private Errors heartbeat(RawKafka gateway, int epoch) {
        ConsumerGroupHeartbeatRequestData request = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(id)
                .setMemberId("modern")
                .setMemberEpoch(epoch)
                .setRebalanceTimeoutMs(TIMEOUT_MILLIS)
                .setSubscribedTopicNames(List.of(topic))
                .setTopicPartitions(List.of());
        return Errors.forCode(
                gateway.call(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, request, ConsumerGroupHeartbeatResponseData.class)
                        .errorCode());
    }

    /** Repeats a request as a client does, and fails on any error that would end or disturb the client. */
    private void until(String what, Supplier<Errors> request) {
        assertThat(settled(what, request)).as("%s %s", id, what).isEqualTo(Errors.NONE);
    }

    private Errors settled(String what, Supplier<Errors> request) {
        return await(id + " " + what)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofMinutes(2))
                .until(request::get, error -> !(error.exception() instanceof RetriableException));
    }
}
