package io.muster.gateway.kafka;

import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;

/** Answers that refuse whole requests, in the way that fits each API. */
public final class ErrorResponses {
    private ErrorResponses() {}

    /** A response that reports this error for every item of the request. */
    public static ApiMessage of(KafkaRequest request, ApiMessage body, Errors error) {
        return of(request, body, error.exception());
    }

    /** Like the other, with the exception's message where Kafka gives one. */
    public static ApiMessage of(KafkaRequest request, ApiMessage body, ApiException error) {
        return AbstractRequest.parseRequest(
                        request.api(), request.version(), MessageUtil.toByteBufferAccessor(body, request.version()))
                .request
                .getErrorResponse(0, error)
                .data();
    }
}
