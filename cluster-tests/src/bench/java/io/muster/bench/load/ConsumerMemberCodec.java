package io.muster.bench.load;

import java.util.List;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Readable;

/**
 * Members of consumer groups (KIP-848), with the coordinator's default assignor.
 *
 * @param byPattern whether each group subscribes with a pattern of its own, which matches only its topic
 */
record ConsumerMemberCodec(boolean byPattern) implements MemberCodec {
    @Override
    public String name() {
        return "consumer";
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.CONSUMER_GROUP_HEARTBEAT;
    }

    @Override
    public ApiMessage encode(Request request) {
        ConsumerGroupHeartbeatRequestData data = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(request.groupId())
                .setMemberId(request.memberId())
                .setMemberEpoch(request.epoch());
        if (request.epoch() == JOIN_EPOCH) {
            data.setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MILLIS);
            if (byPattern) {
                data.setSubscribedTopicNames(List.of())
                        .setSubscribedTopicRegex(request.topic().name() + "|" + request.groupId() + "-.*");
            } else {
                data.setSubscribedTopicNames(List.of(request.topic().name()));
            }
        }
        List<Integer> owned = request.owned();
        if (owned != null) {
            TopicPartitions partitions =
                    new TopicPartitions().setTopicId(request.topic().id()).setPartitions(owned);
            data.setTopicPartitions(owned.isEmpty() ? List.of() : List.of(partitions));
        }
        return data;
    }

    @Override
    public Response decode(Readable body, short version) {
        ConsumerGroupHeartbeatResponseData data = new ConsumerGroupHeartbeatResponseData(body, version);
        List<Integer> assigned = data.assignment() == null
                ? null
                : data.assignment().topicPartitions().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .sorted()
                        .toList();
        return new Response(Errors.forCode(data.errorCode()), data.memberEpoch(), assigned, data.heartbeatIntervalMs());
    }
}
