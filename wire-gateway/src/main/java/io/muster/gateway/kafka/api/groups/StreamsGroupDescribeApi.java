package io.muster.gateway.kafka.api.groups;

import io.muster.core.message.GroupDescription;
import io.muster.core.value.Bytes;
import io.muster.core.value.GroupType;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.common.GroupListLimits;
import io.muster.gateway.kafka.api.heartbeat.StreamsRequests;
import io.muster.gateway.kafka.message.ErrorResponses;
import io.muster.gateway.kafka.message.KafkaRequest;
import io.muster.gateway.kafka.message.MalformedRequestException;
import io.muster.gateway.kafka.order.OrderingKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** StreamsGroupDescribe (KIP-1071), for Muster's groups and for those that run on the brokers. */
final class StreamsGroupDescribeApi implements Api {
    private static final byte NOT_REQUESTED = 0;

    private final DescribePipeline<GroupDescription.Streams> pipeline;

    StreamsGroupDescribeApi(Coordinator coordinator) {
        this.pipeline = new DescribePipeline<>(
                coordinator,
                GroupType.STREAMS,
                GroupDescription.Streams.class,
                group -> StreamsRequests.topics(group.topology()));
    }

    @Override
    public OrderingKey orderingKey(KafkaRequest request) throws MalformedRequestException {
        List<String> groupIds =
                request.body(StreamsGroupDescribeRequestData.class).groupIds();
        return OrderingKey.of(OrderingKey.Kind.DESCRIBE, groupIds, false);
    }

    @Override
    public Optional<ApiMessage> responseIfLate(KafkaRequest request) throws MalformedRequestException {
        return Optional.of(
                ErrorResponses.of(request, request.body(ApiMessage.class), Errors.COORDINATOR_NOT_AVAILABLE));
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        StreamsGroupDescribeRequestData asked = request.body(StreamsGroupDescribeRequestData.class);
        return Route.Answer.of(pipeline.describe(GroupListLimits.toDescribe(request, asked.groupIds()), session)
                .thenCompose(outcomes -> pipeline.askBroker(
                                outcomes,
                                request,
                                session.upstream(),
                                (groupIds, version) -> asked.duplicate()
                                        .setGroupIds(groupIds)
                                        .setIncludeTopologyDescription(
                                                version > 0 && asked.includeTopologyDescription()))
                        .thenApply(broker -> merged(outcomes, broker, asked, request.version()))));
    }

    private static ApiMessage merged(
            List<DescribePipeline.Outcome<GroupDescription.Streams>> outcomes,
            Optional<ApiMessage> broker,
            StreamsGroupDescribeRequestData asked,
            short version) {
        Map<String, DescribedGroup> theirs = new HashMap<>();
        broker.ifPresent(response -> ((StreamsGroupDescribeResponseData) response)
                .groups().stream()
                        .filter(group -> DescribePipeline.overrides(group.errorCode()))
                        .forEach(group -> theirs.put(group.groupId(), raised(group, asked))));
        return new StreamsGroupDescribeResponseData()
                .setGroups(outcomes.stream()
                        .map(outcome -> theirs.getOrDefault(outcome.groupId(), group(outcome, asked, version)))
                        .toList());
    }

    /** A broker that has only version 0 stores no topology descriptions. */
    private static DescribedGroup raised(DescribedGroup group, StreamsGroupDescribeRequestData asked) {
        return asked.includeTopologyDescription()
                        && group.errorCode() == Errors.NONE.code()
                        && group.topologyDescriptionStatus() == NOT_REQUESTED
                ? DescribedStreamsGroups.withDescription(group, Bytes.EMPTY)
                : group;
    }

    private static DescribedGroup group(
            DescribePipeline.Outcome<GroupDescription.Streams> outcome,
            StreamsGroupDescribeRequestData asked,
            short version) {
        GroupDescription.Streams group = outcome.group();
        if (group == null) {
            return new DescribedGroup()
                    .setGroupId(outcome.groupId())
                    .setErrorCode(outcome.error().code())
                    .setErrorMessage(outcome.message());
        }
        DescribedGroup described = DescribedStreamsGroups.group(group);
        if (asked.includeAuthorizedOperations()) {
            described.setAuthorizedOperations(outcome.operations());
        }
        if (version == 0) {
            return described;
        }
        described.setAssignorName(group.assignorName());
        return asked.includeTopologyDescription()
                ? DescribedStreamsGroups.withDescription(described, group.topologyDescription())
                : described;
    }
}
