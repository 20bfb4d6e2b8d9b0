package io.muster.gateway.kafka.api.groups;

import io.muster.core.collection.Partitions;
import io.muster.core.message.GroupDescription;
import io.muster.core.value.GroupType;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.api.common.KafkaTypes;
import io.muster.gateway.message.TopicIds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.ApiMessage;

/** ConsumerGroupDescribe (KIP-848), for Muster's groups and for those that run on the brokers. */
final class ConsumerGroupDescribeApi
        extends TypedDescribeApi<ConsumerGroupDescribeRequestData, GroupDescription.Consumer> {
    private static final byte CLASSIC_MEMBER = 0;
    private static final byte MODERN_MEMBER = 1;

    ConsumerGroupDescribeApi(Coordinator coordinator) {
        super(coordinator, GroupType.CONSUMER, ConsumerGroupDescribeRequestData.class, GroupDescription.Consumer.class);
    }

    @Override
    List<String> groupIds(ConsumerGroupDescribeRequestData asked) {
        return asked.groupIds();
    }

    @Override
    ConsumerGroupDescribeRequestData forBroker(
            ConsumerGroupDescribeRequestData asked, List<String> groupIds, short version) {
        return asked.duplicate().setGroupIds(groupIds);
    }

    @Override
    ApiMessage merged(
            List<Outcome<GroupDescription.Consumer>> outcomes,
            Optional<ApiMessage> broker,
            ConsumerGroupDescribeRequestData asked,
            short version) {
        Map<String, DescribedGroup> theirs = new HashMap<>();
        broker.ifPresent(response -> ((ConsumerGroupDescribeResponseData) response)
                .groups().stream()
                        .filter(group -> overrides(group.errorCode()))
                        .forEach(group -> theirs.put(group.groupId(), group)));
        return new ConsumerGroupDescribeResponseData()
                .setGroups(outcomes.stream()
                        .map(outcome -> theirs.getOrDefault(
                                outcome.groupId(), group(outcome, asked.includeAuthorizedOperations(), version)))
                        .toList());
    }

    @Override
    Set<String> topics(GroupDescription.Consumer group) {
        if (group.asClassic()) {
            return Set.of(); // the brokers show a classic group's topics to whoever may describe the group
        }
        return group.members().stream()
                .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
                .flatMap(assignment -> assignment.byKey().keySet().stream())
                .map(id -> group.topicNames().getOrDefault(id, ""))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
    }

    private static DescribedGroup group(
            Outcome<GroupDescription.Consumer> outcome, boolean withOperations, short version) {
        DescribedGroup described = new DescribedGroup()
                .setGroupId(outcome.groupId())
                .setErrorCode(outcome.error().code())
                .setErrorMessage(outcome.message());
        GroupDescription.Consumer group = outcome.group();
        if (group == null) {
            return described;
        }
        if (withOperations) {
            described.setAuthorizedOperations(outcome.operations());
        }
        return described
                .setGroupState(group.state().kafkaName())
                .setGroupEpoch(group.groupEpoch())
                .setAssignmentEpoch(group.assignmentEpoch())
                .setAssignorName(group.assignorName())
                .setMembers(group.members().stream()
                        .map(member -> member(member, group.topicNames(), version))
                        .toList());
    }

    private static Member member(
            GroupDescription.DescribedConsumerMember member, SortedMap<UUID, String> names, short version) {
        Member described = new Member()
                .setMemberId(member.memberId())
                .setInstanceId(member.instanceId())
                .setRackId(member.rackId())
                .setMemberEpoch(member.memberEpoch())
                .setClientId(member.client().clientId())
                .setClientHost(member.client().clientHost())
                .setSubscribedTopicNames(member.subscribedTopicNames())
                .setSubscribedTopicRegex(member.subscribedTopicRegex())
                .setAssignment(assignment(member.assignment(), names))
                .setTargetAssignment(assignment(member.targetAssignment(), names));
        return version == 0 ? described : described.setMemberType(member.classic() ? CLASSIC_MEMBER : MODERN_MEMBER);
    }

    private static Assignment assignment(Partitions<UUID> partitions, SortedMap<UUID, String> names) {
        return new Assignment()
                .setTopicPartitions(KafkaTypes.entries(
                        partitions,
                        (id, numbers) -> new TopicPartitions()
                                .setTopicId(TopicIds.toKafka(id))
                                .setTopicName(names.getOrDefault(id, ""))
                                .setPartitions(numbers)));
    }
}
