package io.muster.cluster.console;

import io.muster.cluster.kafka.RawKafka;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.awaitility.Awaitility;

/** A consumer that sends a heartbeat only when the test says so. A rebalance therefore stands still while the test looks at it. */
final class SteppedMember {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final RawKafka gateway;
    private final ConsumerGroupHeartbeatRequestData request;
    private final String clientId;

    SteppedMember(RawKafka gateway, String groupId, String clientId, String topic) {
        this.gateway = gateway;
        this.clientId = clientId;
        this.request = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(groupId)
                .setMemberId(Integer.toHexString(clientId.hashCode()) + "-" + clientId.length())
                .setRebalanceTimeoutMs(600_000)
                .setSubscribedTopicNames(List.of(topic))
                .setTopicPartitions(List.of());
    }

    /** Joins, or acknowledges the last assignment. Returns the number of partitions that it has then. */
    int heartbeat() {
        Awaitility.await("an accepted heartbeat")
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(LIMIT)
                .until(() -> take(gateway.named(clientId)
                        .call(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, request, ConsumerGroupHeartbeatResponseData.class)));
        return request.topicPartitions().stream()
                .mapToInt(topic -> topic.partitions().size())
                .sum();
    }

    /** The numbers of the partitions that it has. */
    List<Integer> partitions() {
        return request.topicPartitions().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    /** Commits this offset on all its partitions. A refusal is ignored, as with automatic commits. */
    void commit(long offset) {
        OffsetCommitRequestData commit = new OffsetCommitRequestData()
                .setGroupId(request.groupId())
                .setMemberId(request.memberId())
                .setGenerationIdOrMemberEpoch(request.memberEpoch())
                .setTopics(List.of(new OffsetCommitRequestData.OffsetCommitRequestTopic()
                        .setName(request.subscribedTopicNames().get(0))
                        .setPartitions(partitions().stream()
                                .map(number -> new OffsetCommitRequestData.OffsetCommitRequestPartition()
                                        .setPartitionIndex(number)
                                        .setCommittedOffset(offset))
                                .toList())));
        gateway.named(clientId).call(ApiKeys.OFFSET_COMMIT, 9, commit, OffsetCommitResponseData.class);
    }

    void leave() {
        request.setMemberEpoch(ConsumerGroupHeartbeatRequest.LEAVE_GROUP_MEMBER_EPOCH);
        heartbeat();
    }

    /** Claims an epoch without having joined, which is refused. */
    void intrude() {
        gateway.named(clientId)
                .call(
                        ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                        1,
                        request.duplicate().setMemberEpoch(7),
                        ConsumerGroupHeartbeatResponseData.class);
    }

    private boolean take(ConsumerGroupHeartbeatResponseData response) {
        if (response.errorCode() != Errors.NONE.code()) {
            return false;
        }
        request.setMemberEpoch(response.memberEpoch());
        if (response.assignment() != null) {
            request.setTopicPartitions(response.assignment().topicPartitions().stream()
                    .map(topic ->
                            new TopicPartitions().setTopicId(topic.topicId()).setPartitions(topic.partitions()))
                    .toList());
        }
        return true;
    }
}
