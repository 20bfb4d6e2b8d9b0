package io.muster.gateway;

import java.util.List;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;

/** What a consumer of the group {@code g} sends. A test sets other fields on the result. */
public final class SampleRequests {
    private SampleRequests() {}

    /** A heartbeat that reports no change. */
    public static ConsumerGroupHeartbeatRequestData heartbeat(String memberId, int epoch) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId("g")
                .setMemberId(memberId)
                .setMemberEpoch(epoch);
    }

    /** A heartbeat that joins, and subscribes to nothing. */
    public static ConsumerGroupHeartbeatRequestData join(String memberId) {
        return heartbeat(memberId, 0)
                .setRebalanceTimeoutMs(1_000)
                .setSubscribedTopicNames(List.of())
                .setTopicPartitions(List.of());
    }

    /** A commit of partition 0 of the topic {@code t}. */
    public static OffsetCommitRequestData commit(String memberId, int epoch, long offset) {
        return new OffsetCommitRequestData()
                .setGroupId("g")
                .setMemberId(memberId)
                .setGenerationIdOrMemberEpoch(epoch)
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName("t")
                        .setPartitions(List.of(new OffsetCommitRequestPartition().setCommittedOffset(offset)))));
    }

    /** The request with which a client names its library. */
    public static ApiVersionsRequestData software(String name, String version) {
        return new ApiVersionsRequestData().setClientSoftwareName(name).setClientSoftwareVersion(version);
    }
}
