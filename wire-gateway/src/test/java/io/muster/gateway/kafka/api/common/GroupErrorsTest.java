package io.muster.gateway.kafka.api.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.StreamsHeartbeat;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

final class GroupErrorsTest {
    private final List<GroupErrors.Found> found = new ArrayList<>();
    private final GroupErrors errors = new GroupErrors(found::add);

    @Test
    void leave_ofAClientThatNeverJoined_isNoRefusal() {
        var heartbeat = new ConsumerGroupHeartbeatRequestData().setGroupId("g").setMemberId("m");
        var unknown = new ConsumerGroupHeartbeatResponseData().setErrorCode(Errors.UNKNOWN_MEMBER_ID.code());

        assertThat(GroupErrors.ifRefusal(heartbeat.setMemberEpoch(-1), unknown)).isEmpty();
        assertThat(GroupErrors.ifRefusal(heartbeat.setMemberEpoch(3), unknown)).isPresent();
    }

    @Test
    void description_thatArrivesAfterItsMembersLeave_isNoRefusal() {
        var update = new StreamsGroupTopologyDescriptionUpdateRequestData()
                .setGroupId("g")
                .setMemberId("m");
        var answer = new StreamsGroupTopologyDescriptionUpdateResponseData();

        assertThat(GroupErrors.ifRefusal(update, answer.setErrorCode(Errors.UNKNOWN_MEMBER_ID.code())))
                .isEmpty();
        assertThat(GroupErrors.ifRefusal(update, answer.setErrorCode(Errors.INVALID_REQUEST.code())))
                .isPresent();
    }

    @Test
    void commit_refusedForManyPartitions_countsOnce() {
        OffsetCommitResponseData.OffsetCommitResponseTopic topic =
                new OffsetCommitResponseData.OffsetCommitResponseTopic().setName("t");
        for (int partition = 0; partition < 5; partition++) {
            topic.partitions()
                    .add(new OffsetCommitResponseData.OffsetCommitResponsePartition()
                            .setPartitionIndex(partition)
                            .setErrorCode(partition < 2 ? 0 : Errors.STALE_MEMBER_EPOCH.code()));
        }

        errors.find(
                new OffsetCommitRequestData().setGroupId("g").setMemberId("m"),
                new OffsetCommitResponseData().setTopics(List.of(topic)));

        assertThat(found)
                .containsExactly(new GroupErrors.Found("g", "m", Errors.STALE_MEMBER_EPOCH, "First at partition t-2."));
    }

    @Test
    void fetch_ofSeveralGroups_namesTheRefusedOne() {
        errors.find(
                new OffsetFetchRequestData(),
                new OffsetFetchResponseData()
                        .setGroups(List.of(
                                new OffsetFetchResponseData.OffsetFetchResponseGroup().setGroupId("a"),
                                new OffsetFetchResponseData.OffsetFetchResponseGroup()
                                        .setGroupId("b")
                                        .setErrorCode(Errors.NOT_COORDINATOR.code()))));

        assertThat(found).containsExactly(new GroupErrors.Found("b", "", Errors.NOT_COORDINATOR, ""));
    }

    @Test
    void fence_ofAStreamsInstance_countsUnlessItEndsTheWaitForAClassicApplication() {
        var fence = new StreamsGroupHeartbeatResponseData().setErrorCode(Errors.FENCED_MEMBER_EPOCH.code());
        var heartbeat = new StreamsGroupHeartbeatRequestData().setGroupId("g");

        errors.find(heartbeat.setMemberId("waiting").setMemberEpoch(StreamsHeartbeat.WAITING_EPOCH), fence);
        errors.find(heartbeat.setMemberId("late").setMemberEpoch(3), fence);

        assertThat(found).extracting(GroupErrors.Found::memberId).containsExactly("late");
    }

    @Test
    void stepsOfTheProtocol_andTransactions_areNoRefusalsOfAGroup() {
        errors.find(new ConsumerGroupHeartbeatRequestData(), new ConsumerGroupHeartbeatResponseData());
        errors.find(
                new JoinGroupRequestData(), new JoinGroupResponseData().setErrorCode(Errors.MEMBER_ID_REQUIRED.code()));
        errors.find(
                new FindCoordinatorRequestData().setKeyType((byte) 1),
                new FindCoordinatorResponseData().setErrorCode(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.code()));

        assertThat(found).isEmpty();
    }
}
