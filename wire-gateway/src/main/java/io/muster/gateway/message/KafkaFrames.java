package io.muster.gateway.message;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.IntFunction;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.jspecify.annotations.Nullable;

/** Whole frames: length, header, body. */
public final class KafkaFrames {
    /** Bytes of the length before each frame. */
    public static final int LENGTH_BYTES = Integer.BYTES;

    /** The offset of the correlation id in a request frame, counting the length prefix. */
    public static final int REQUEST_CORRELATION_ID_AT = LENGTH_BYTES + 2 * Short.BYTES;

    /** The offset of the correlation id in a response frame, counting the length prefix. */
    public static final int RESPONSE_CORRELATION_ID_AT = LENGTH_BYTES;

    private KafkaFrames() {}

    /**
     * Writes the response to a request.
     *
     * @param buffer allocates a buffer of the given size
     * @return the buffer, written to its end
     */
    public static ByteBuffer response(KafkaRequest request, ApiMessage body, IntFunction<ByteBuffer> buffer) {
        short version = request.answerVersion();
        ResponseHeaderData header = new ResponseHeaderData().setCorrelationId(request.correlationId());
        return frame(header, request.api().responseHeaderVersion(version), body, version, buffer);
    }

    /** A request; its correlation id can be replaced in place. */
    public static ByteBuffer request(
            ApiKeys api, short version, @Nullable String clientId, int correlationId, ApiMessage body) {
        RequestHeaderData header = new RequestHeaderData()
                .setRequestApiKey(api.id)
                .setRequestApiVersion(version)
                .setClientId(clientId)
                .setCorrelationId(correlationId);
        short headerVersion = api.requestHeaderVersion(version);
        try {
            return frame(header, headerVersion, body, version, ByteBuffer::allocate)
                    .flip();
        } catch (RuntimeException e) {
            // A client's unknown tagged fields may be out of order, or not fit this version. The copy has none.
            return frame(header, headerVersion, body.duplicate(), version, ByteBuffer::allocate)
                    .flip();
        }
    }

    /** Skips the header of a response that has no length prefix. */
    public static void skipResponseHeader(ByteBuffer response, ApiKeys api, short version) {
        new ResponseHeaderData().read(new ByteBufferAccessor(response), api.responseHeaderVersion(version));
    }

    /** Reads the body of a response. */
    public static ApiMessage readResponse(ByteBuffer body, ApiKeys api, short version) {
        ApiMessage message = api.messageType.newResponse();
        SizedResponses.read(message, version, body);
        return message;
    }

    /** Like {@link #readResponse}; empty if the response exceeds the limits of a request, because its size follows the client's. */
    public static Optional<ApiMessage> readResponseIfAffordable(ByteBuffer body, ApiKeys api, short version) {
        MessageLayout layout = MessageLayout.of(api.messageType.newResponse().getClass(), version);
        DecodeCost cost = layout.measure(body);
        return cost.tooManyElements().or(cost::tooManyKeys).isPresent()
                ? Optional.empty()
                : Optional.of(readResponse(body, api, version));
    }

    private static ByteBuffer frame(
            Message header, short headerVersion, Message body, short version, IntFunction<ByteBuffer> allocated) {
        ObjectSerializationCache cache = new ObjectSerializationCache();
        int size = header.size(cache, headerVersion) + body.size(cache, version);
        ByteBuffer buffer = allocated.apply(LENGTH_BYTES + size);
        buffer.putInt(size);
        ByteBufferAccessor writable = new ByteBufferAccessor(buffer);
        header.write(writable, cache, headerVersion);
        body.write(writable, cache, version);
        return buffer;
    }
}
