package io.muster.gateway.message;

import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;

/** Answers that refuse whole requests, in the way that fits each API. */
public final class ErrorResponses {
    private ErrorResponses() {}

    /** A response that reports this error for every item of the request. */
    public static ApiMessage of(KafkaRequest request, ApiMessage body, Errors error) {
        return of(request, body, error.exception());
    }

    /** Empty if the response would take too long to fill. Only these two APIs index by name what their requests list plainly. */
    public static Optional<ApiMessage> ifAffordable(KafkaRequest request, ApiMessage body, Errors error) {
        Stream<?> keyed = Stream.empty();
        if (body instanceof MetadataRequestData metadata && metadata.topics() != null) {
            keyed = metadata.topics().stream().map(topic -> new MetadataResponseTopic().setName(topic.name()));
        } else if (body instanceof DeleteGroupsRequestData deletion) {
            keyed = deletion.groupsNames().stream().map(id -> new DeletableGroupResult().setGroupId(id));
        }
        return HashCollisions.refusal(keyed).isPresent() ? Optional.empty() : Optional.of(of(request, body, error));
    }

    /** Like {@link #of(KafkaRequest, ApiMessage, Errors)}, with the exception's message where Kafka gives one. */
    public static ApiMessage of(KafkaRequest request, ApiMessage body, ApiException error) {
        // The copy has no unknown tagged fields, which cannot be written if the client sent them out of order.
        Message copy = body.duplicate();
        return AbstractRequest.parseRequest(
                        request.api(), request.version(), MessageUtil.toByteBufferAccessor(copy, request.version()))
                .request
                .getErrorResponse(0, error)
                .data();
    }
}
