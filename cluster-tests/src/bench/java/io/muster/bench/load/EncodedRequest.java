package io.muster.bench.load;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestUtils;

/** A request's bytes without a correlation id, so that a heartbeat that does not change is encoded once and sent many times. */
final class EncodedRequest {
    static final String CLIENT_ID = "muster-benchmark";

    /** The API key and its version come before it. */
    private static final int CORRELATION_ID_OFFSET = 4;

    private final short responseHeaderVersion;
    private final ByteBuffer bytes;

    EncodedRequest(ApiMessage body, short version) {
        ApiKeys key = ApiKeys.forId(body.apiKey());
        RequestHeaderData header = new RequestHeaderData()
                .setRequestApiKey(key.id)
                .setRequestApiVersion(version)
                .setClientId(CLIENT_ID);
        responseHeaderVersion = key.responseHeaderVersion(version);
        bytes = RequestUtils.serialize(header, key.requestHeaderVersion(version), body, version);
    }

    short responseHeaderVersion() {
        return responseHeaderVersion;
    }

    int frameBytes() {
        return Integer.BYTES + bytes.remaining();
    }

    void writeFrame(ByteBuffer out, int correlationId) {
        out.putInt(bytes.remaining());
        int start = out.position();
        out.put(bytes.duplicate()).putInt(start + CORRELATION_ID_OFFSET, correlationId);
    }
}
