package io.muster.cluster.simulation.broker;

import io.muster.cluster.simulation.checks.OffsetChecks;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.core.value.claim.MusterMembers;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** The claim of another cluster, which uses no gateway of ours: it takes an empty group, processes something, and leaves. */
final class OtherConsumer {
    private static final String NAME = MusterMembers.CLAIM_PREFIX + "other";
    private static final int TIMEOUT_MILLIS = 15_000;
    private static final int PARTITIONS = 3;

    private final VirtualTime time;
    private final BrokerModel broker;
    private final OffsetChecks checks;
    private final String groupId;

    OtherConsumer(VirtualTime time, BrokerModel broker, OffsetChecks checks, String groupId) {
        this.time = time;
        this.broker = broker;
        this.checks = checks;
        this.groupId = groupId;
    }

    /** Removes a static member, as an admin does. */
    static void remove(BrokerModel broker, String groupId, String instanceId) {
        send(
                broker,
                new LeaveGroupRequestData()
                        .setGroupId(groupId)
                        .setMembers(List.of(new MemberIdentity().setGroupInstanceId(instanceId))),
                response -> {});
    }

    void join() {
        time.trace("others come to %s", groupId);
        JoinGroupRequestData join = new JoinGroupRequestData()
                .setGroupId(groupId)
                .setGroupInstanceId(NAME)
                .setProtocolType(ConsumerProtocol.PROTOCOL_TYPE)
                .setSessionTimeoutMs(TIMEOUT_MILLIS)
                .setRebalanceTimeoutMs(TIMEOUT_MILLIS);
        join.protocols().add(new JoinGroupRequestProtocol().setName(NAME));
        send(broker, join, response -> time.after(0, () -> onJoined((JoinGroupResponseData) response)));
    }

    private void onJoined(JoinGroupResponseData joined) {
        if (joined.errorCode() != Errors.NONE.code()) {
            return;
        }
        checks.othersCame();
        send(
                broker,
                new SyncGroupRequestData()
                        .setGroupId(groupId)
                        .setMemberId(joined.memberId())
                        .setGenerationId(joined.generationId()),
                response -> {});
        time.after(1_000 + time.pick(6_000), () -> {
            time.trace("others go from %s", groupId);
            send(
                    broker,
                    new OffsetCommitRequestData()
                            .setGroupId(groupId)
                            .setMemberId(joined.memberId())
                            .setGenerationIdOrMemberEpoch(joined.generationId())
                            .setTopics(SimulatedTopics.LASTING.stream()
                                    .map(this::processed)
                                    .toList()),
                    response -> {});
            remove(broker, groupId, NAME);
        });
    }

    private OffsetCommitRequestTopic processed(String topic) {
        OffsetCommitRequestTopic result = new OffsetCommitRequestTopic().setName(topic);
        for (int index = 0; index < PARTITIONS; index++) {
            long before = broker.committed(groupId, new TopicPartition(topic, index))
                    .map(found -> found.offset())
                    .orElse(0L);
            result.partitions()
                    .add(new OffsetCommitRequestPartition()
                            .setPartitionIndex(index)
                            .setCommittedOffset(before + 1 + time.pick(50))
                            .setCommittedMetadata(checks.label(OffsetChecks.OTHERS, 0, time.now())));
        }
        return result;
    }

    private static void send(BrokerModel broker, ApiMessage request, Consumer<ApiMessage> onResponse) {
        broker.handle(request, BrokerModel.maxVersion(ApiKeys.forId(request.apiKey())), onResponse);
    }
}
