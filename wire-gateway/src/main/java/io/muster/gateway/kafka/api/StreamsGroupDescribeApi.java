package io.muster.gateway.kafka.api;

import io.muster.core.GroupDescription;
import io.muster.core.GroupType;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.ErrorResponses;
import io.muster.gateway.kafka.KafkaRequest;
import io.muster.gateway.kafka.MalformedRequestException;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.order.Concern;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** StreamsGroupDescribe (KIP-1071). */
final class StreamsGroupDescribeApi implements Api {
    private final DescribePipeline<GroupDescription.Streams> pipeline;

    StreamsGroupDescribeApi(Coordinator coordinator) {
        this.pipeline = new DescribePipeline<>(
                coordinator,
                GroupType.STREAMS,
                GroupDescription.Streams.class,
                group -> StreamsRequests.topics(group.topology()));
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.STREAMS_GROUP_DESCRIBE;
    }

    @Override
    public Concern concern(KafkaRequest request) throws MalformedRequestException {
        List<String> groupIds =
                request.body(StreamsGroupDescribeRequestData.class).groupIds();
        return Concern.of(Concern.Kind.DESCRIBE, groupIds, false);
    }

    @Override
    public Optional<ApiMessage> late(KafkaRequest request) throws MalformedRequestException {
        return Optional.of(
                ErrorResponses.of(request, request.body(ApiMessage.class), Errors.COORDINATOR_NOT_AVAILABLE));
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        StreamsGroupDescribeRequestData asked = request.body(StreamsGroupDescribeRequestData.class);
        return Route.Answer.of(pipeline.describe(GroupListLimits.toDescribe(request, asked.groupIds()), session)
                .thenApply(outcomes -> new StreamsGroupDescribeResponseData()
                        .setGroups(outcomes.stream()
                                .map(outcome -> group(outcome, asked, request.version()))
                                .toList())));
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
