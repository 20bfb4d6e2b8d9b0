package io.muster.cluster.soak;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.Errors;

/** The requests and answers about the offset of a new group's only partition. */
final class NewGroupOffsets {
    static final int VERSION = 9;

    private NewGroupOffsets() {}

    static OffsetCommitRequestData commit(String groupId, String memberId, int epoch, long offset) {
        return new OffsetCommitRequestData()
                .setGroupId(groupId)
                .setMemberId(memberId)
                .setGenerationIdOrMemberEpoch(epoch)
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName(NewGroups.TOPIC)
                        .setPartitions(List.of(new OffsetCommitRequestPartition().setCommittedOffset(offset)))));
    }

    static OffsetFetchRequestData fetch(String groupId) {
        OffsetFetchRequestTopics topic =
                new OffsetFetchRequestTopics().setName(NewGroups.TOPIC).setPartitionIndexes(List.of(0));
        return new OffsetFetchRequestData()
                .setGroups(List.of(
                        new OffsetFetchRequestGroup().setGroupId(groupId).setTopics(List.of(topic))));
    }

    /** The committed offset, 0 if there is none; empty after an error. */
    static Optional<Long> offsetIn(OffsetFetchResponseData answer) {
        return answer.groups().stream()
                .filter(group -> group.errorCode() == Errors.NONE.code())
                .flatMap(group -> group.topics().stream())
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.errorCode() == Errors.NONE.code())
                .map(partition -> Math.max(0, partition.committedOffset()))
                .findFirst();
    }
}
