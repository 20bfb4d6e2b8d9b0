package io.muster.gateway.kafka.api.heartbeat;

import io.muster.core.message.Response;
import io.muster.core.message.StreamsCommand;
import io.muster.core.value.Bytes;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.common.Answers;
import io.muster.gateway.kafka.order.OrderingKey;
import io.muster.gateway.message.ErrorMapper;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescription;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateResponseData;
import org.apache.kafka.common.protocol.MessageUtil;

/** StreamsGroupTopologyDescriptionUpdate (KIP-1331). */
record StreamsGroupTopologyDescriptionUpdateApi(Coordinator coordinator) implements Api {

    @Override
    public OrderingKey orderingKey(KafkaRequest request) throws MalformedRequestException {
        String groupId = request.body(StreamsGroupTopologyDescriptionUpdateRequestData.class)
                .groupId();
        return OrderingKey.of(OrderingKey.Kind.WRITE, groupId, false);
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        StreamsGroupTopologyDescriptionUpdateRequestData data =
                request.body(StreamsGroupTopologyDescriptionUpdateRequestData.class);
        StreamsCommand command = new StreamsCommand.UpdateTopologyDescription(
                data.groupId(), data.memberId(), data.topologyEpoch(), bytes(data.topologyDescription()));
        return Route.Answer.of(Answers.forReader(
                session,
                data.groupId(),
                () -> coordinator
                        .submit(command, session::isFresh)
                        .thenApply(response -> answer(request.onAnswer(data.groupId(), response))),
                error -> new StreamsGroupTopologyDescriptionUpdateResponseData().setErrorCode(error.code())));
    }

    /** Serializing a parsed description fails only if its unknown tagged fields were out of order. */
    private static Bytes bytes(TopologyDescription description) throws MalformedRequestException {
        if (description.subtopologies().isEmpty() && description.globalStores().isEmpty()) {
            return Bytes.EMPTY;
        }
        try {
            return Bytes.copyOf(MessageUtil.byteBufferToArray(
                    MessageUtil.toByteBufferAccessor(description, (short) 0).buffer()));
        } catch (RuntimeException e) {
            throw new MalformedRequestException("a topology description that cannot be kept", e);
        }
    }

    private static StreamsGroupTopologyDescriptionUpdateResponseData answer(Response response) {
        if (response instanceof Response.Done) {
            return new StreamsGroupTopologyDescriptionUpdateResponseData();
        }
        Response.Refused refused = Answers.refusal(response);
        return new StreamsGroupTopologyDescriptionUpdateResponseData()
                .setErrorCode(ErrorMapper.codeOf(refused.error()))
                .setErrorMessage(refused.message());
    }
}
