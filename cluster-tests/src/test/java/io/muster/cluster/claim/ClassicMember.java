package io.muster.cluster.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.RawKafka;
import io.muster.core.value.claim.ClaimIdentity;
import java.util.List;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Sends the requests of a classic member that is alone in its group. */
final class ClassicMember {
    static final List<String> PROTOCOLS = List.of("range");
    private static final byte[] NO_SUBSCRIPTION = {0};

    private ClassicMember() {}

    /** Joins and syncs as a static member with one protocol, and returns the identity under which it commits. */
    static ClaimIdentity enter(RawKafka broker, String groupId, String instanceId, String protocol) {
        return sync(broker, groupId, instanceId, join(broker, groupId, instanceId, protocol));
    }

    /** Joins and syncs with an assignment that is cut off. */
    static void enterWithMalformedAssignment(RawKafka broker, String groupId) {
        JoinGroupResponseData joined = join(broker, groupId, "odd", "range");
        sync(
                broker,
                groupId,
                "odd",
                joined,
                new SyncGroupRequestAssignment().setMemberId(joined.memberId()).setAssignment(new byte[] {0, 0, 1}));
    }

    /** Sends a static member's join, and does not wait for the answer. */
    static void beginJoin(RawKafka broker, String groupId, String instanceId, String protocol) {
        broker.send(ApiKeys.JOIN_GROUP, 5, request(groupId, instanceId, protocol, NO_SUBSCRIPTION));
    }

    /** The metadata of the group's first member. */
    static byte[] metadataIn(RawKafka broker, String groupId) {
        return membersOf(broker, groupId).get(0).memberMetadata();
    }

    /** Replaces the claim's member with this metadata, or is the first to join. Does not sync. */
    static ClaimIdentity joinAsClaim(RawKafka broker, String groupId, String claimName, byte[] metadata) {
        JoinGroupResponseData joined = send(broker, request(groupId, claimName, claimName, metadata));
        assertThat(Errors.forCode(joined.errorCode())).isEqualTo(Errors.NONE);
        return new ClaimIdentity(joined.memberId(), joined.generationId());
    }

    /** Claims the group as releases up to d3dc0ef7 do: the metadata announces one topic, the mark, and the assignment is empty. */
    static ClaimIdentity enterAsOlderClaim(RawKafka broker, String groupId, String claimName, char mark) {
        byte[] metadata = {0, 0, 0, 0, 0, 1, 0, 1, (byte) mark};
        return sync(broker, groupId, claimName, send(broker, request(groupId, claimName, claimName, metadata)));
    }

    /** Begins a rebalance under the member's id, and does not sync. */
    static Errors rejoin(RawKafka broker, String groupId, String claimName, ClaimIdentity member) {
        return Errors.forCode(send(
                        broker,
                        request(groupId, claimName, claimName, NO_SUBSCRIPTION).setMemberId(member.memberId()))
                .errorCode());
    }

    private static ClaimIdentity sync(
            RawKafka broker,
            String groupId,
            String instanceId,
            JoinGroupResponseData joined,
            SyncGroupRequestAssignment... assignments) {
        assertThat(Errors.forCode(joined.errorCode())).isEqualTo(Errors.NONE);
        assertThat(joined.members()).hasSize(1);
        SyncGroupRequestData sync = new SyncGroupRequestData()
                .setGroupId(groupId)
                .setGroupInstanceId(instanceId)
                .setMemberId(joined.memberId())
                .setGenerationId(joined.generationId())
                .setAssignments(List.of(assignments));
        assertThat(broker.call(ApiKeys.SYNC_GROUP, 3, sync, SyncGroupResponseData.class)
                        .errorCode())
                .isZero();
        return new ClaimIdentity(joined.memberId(), joined.generationId());
    }

    /** Sends the first join of a dynamic member, which the broker answers at once. */
    static Errors askForId(RawKafka broker, String groupId, String protocol) {
        return Errors.forCode(join(broker, groupId, null, protocol).errorCode());
    }

    /** The instance ids of the group's members. */
    static List<String> instancesIn(RawKafka broker, String groupId) {
        return membersOf(broker, groupId).stream()
                .map(DescribedGroupMember::groupInstanceId)
                .toList();
    }

    private static List<DescribedGroupMember> membersOf(RawKafka broker, String groupId) {
        DescribeGroupsRequestData describe = new DescribeGroupsRequestData().setGroups(List.of(groupId));
        return broker.call(ApiKeys.DESCRIBE_GROUPS, 4, describe, DescribeGroupsResponseData.class)
                .groups()
                .get(0)
                .members();
    }

    private static JoinGroupResponseData join(
            RawKafka broker, String groupId, @Nullable String instanceId, String protocol) {
        return send(broker, request(groupId, instanceId, protocol, NO_SUBSCRIPTION));
    }

    private static JoinGroupRequestData request(
            String groupId, @Nullable String instanceId, String protocol, byte[] metadata) {
        JoinGroupRequestData join = new JoinGroupRequestData()
                .setGroupId(groupId)
                .setGroupInstanceId(instanceId)
                .setMemberId("")
                .setProtocolType("consumer")
                .setSessionTimeoutMs(300_000)
                .setRebalanceTimeoutMs(300_000);
        join.protocols()
                .add(new JoinGroupRequestData.JoinGroupRequestProtocol()
                        .setName(protocol)
                        .setMetadata(metadata));
        return join;
    }

    private static JoinGroupResponseData send(RawKafka broker, JoinGroupRequestData join) {
        return broker.call(ApiKeys.JOIN_GROUP, 5, join, JoinGroupResponseData.class);
    }
}
