package io.muster.cluster.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.RawKafka;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** A member that sends a heartbeat only when it is told to, and so can stop in the middle of a rebalance. */
interface FixtureMember {
    int TIMEOUT_MILLIS = 1_800_000;

    /** Joins, or acknowledges the last assignment. */
    void heartbeat();

    /** @param epoch -1, or -2 for a static member that will return */
    void leave(int epoch);

    /** Repeats a request while its error is retriable, and requires that it succeeds. */
    static void untilAccepted(Object request, Supplier<Short> send) {
        Errors last = await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofMinutes(1))
                .until(() -> Errors.forCode(send.get()), error -> !(error.exception() instanceof RetriableException));
        assertThat(last).as("%s", request).isEqualTo(Errors.NONE);
    }

    /** A member of a consumer group. */
    final class OfConsumerGroup implements FixtureMember {
        private final RawKafka gateway;
        private final ConsumerGroupHeartbeatRequestData next;

        OfConsumerGroup(RawKafka gateway, ConsumerGroupHeartbeatRequestData join) {
            this.gateway = gateway;
            this.next = join.setRebalanceTimeoutMs(TIMEOUT_MILLIS).setTopicPartitions(List.of());
        }

        @Override
        public void heartbeat() {
            untilAccepted(next, () -> {
                ConsumerGroupHeartbeatResponseData response = gateway.named("client-" + next.memberId())
                        .call(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, next, ConsumerGroupHeartbeatResponseData.class);
                if (response.errorCode() == 0) {
                    next.setMemberEpoch(response.memberEpoch());
                }
                if (response.assignment() != null) {
                    next.setTopicPartitions(response.assignment().topicPartitions().stream()
                            .map(topic -> new ConsumerGroupHeartbeatRequestData.TopicPartitions()
                                    .setTopicId(topic.topicId())
                                    .setPartitions(topic.partitions()))
                            .toList());
                }
                return response.errorCode();
            });
        }

        @Override
        public void leave(int epoch) {
            next.setMemberEpoch(epoch);
            heartbeat();
        }

        /** Those of its only topic. */
        List<Integer> partitions() {
            return next.topicPartitions().get(0).partitions();
        }

        void commit(String topic) {
            commit(topic, 0, 7);
        }

        void commit(String topic, int partition, long offset) {
            OffsetCommitRequestData commit = new OffsetCommitRequestData()
                    .setGroupId(next.groupId())
                    .setMemberId(next.memberId())
                    .setGenerationIdOrMemberEpoch(next.memberEpoch())
                    .setTopics(List.of(new OffsetCommitRequestData.OffsetCommitRequestTopic()
                            .setName(topic)
                            .setPartitions(List.of(new OffsetCommitRequestData.OffsetCommitRequestPartition()
                                    .setPartitionIndex(partition)
                                    .setCommittedOffset(offset)))));
            untilAccepted(
                    commit,
                    () -> gateway.call(ApiKeys.OFFSET_COMMIT, 9, commit, OffsetCommitResponseData.class)
                            .topics()
                            .get(0)
                            .partitions()
                            .get(0)
                            .errorCode());
        }
    }

    /** A member of a Streams group. */
    final class OfStreamsGroup implements FixtureMember {
        private final RawKafka gateway;
        private final StreamsGroupHeartbeatRequestData next;

        OfStreamsGroup(RawKafka gateway, StreamsGroupHeartbeatRequestData join) {
            this.gateway = gateway;
            this.next = join.setRebalanceTimeoutMs(TIMEOUT_MILLIS)
                    .setProcessId("process-" + join.memberId())
                    .setClientTags(Objects.requireNonNullElse(join.clientTags(), List.of()))
                    .setActiveTasks(List.of())
                    .setStandbyTasks(List.of())
                    .setWarmupTasks(List.of());
        }

        @Override
        public void heartbeat() {
            untilAccepted(next, () -> {
                StreamsGroupHeartbeatResponseData response = gateway.named("client-" + next.memberId())
                        .call(ApiKeys.STREAMS_GROUP_HEARTBEAT, 1, next, StreamsGroupHeartbeatResponseData.class);
                if (response.errorCode() == 0) {
                    next.setMemberEpoch(response.memberEpoch()).setTopology(null);
                }
                if (response.activeTasks() != null) {
                    next.setActiveTasks(owned(response.activeTasks()))
                            .setStandbyTasks(owned(response.standbyTasks()))
                            .setWarmupTasks(owned(response.warmupTasks()));
                }
                return response.errorCode();
            });
        }

        @Override
        public void leave(int epoch) {
            next.setMemberEpoch(epoch);
            heartbeat();
        }

        void reportOffsets(String subtopologyId, long offset, long endOffset) {
            StreamsGroupHeartbeatRequestData.TaskOffset task =
                    new StreamsGroupHeartbeatRequestData.TaskOffset().setSubtopologyId(subtopologyId);
            next.setTaskOffsets(List.of(task.duplicate().setOffset(offset)))
                    .setTaskEndOffsets(List.of(task.duplicate().setOffset(endOffset)));
            heartbeat();
        }

        void requestShutdown() {
            next.setShutdownApplication(true);
            heartbeat();
        }

        private static List<StreamsGroupHeartbeatRequestData.TaskIds> owned(
                List<StreamsGroupHeartbeatResponseData.TaskIds> assigned) {
            return assigned.stream()
                    .map(tasks -> new StreamsGroupHeartbeatRequestData.TaskIds()
                            .setSubtopologyId(tasks.subtopologyId())
                            .setPartitions(tasks.partitions()))
                    .toList();
        }
    }
}
