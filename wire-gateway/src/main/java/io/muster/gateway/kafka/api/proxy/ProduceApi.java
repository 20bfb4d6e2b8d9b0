package io.muster.gateway.kafka.api.proxy;

import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.utils.internals.ByteUtils;

/** Forwards Produce. Reads only acks from the body, because acks=0 gets no response. */
record ProduceApi(Api acknowledged) implements Api {
    private static final short FIRST_WITH_TRANSACTIONAL_ID = 3;
    private static final short FIRST_FLEXIBLE = 9;

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        return acks(request) == 0 ? Route.Forward.WITHOUT_RESPONSE : acknowledged.route(request, session);
    }

    private static short acks(KafkaRequest request) throws MalformedRequestException {
        ByteBuffer body = request.bodyBytes();
        try {
            if (request.version() >= FIRST_FLEXIBLE) {
                skip(body, ByteUtils.readUnsignedVarint(body) - 1);
            } else if (request.version() >= FIRST_WITH_TRANSACTIONAL_ID) {
                skip(body, body.getShort());
            }
            return body.getShort();
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new MalformedRequestException("a Produce request without acks", e);
        }
    }

    private static void skip(ByteBuffer body, int bytes) {
        body.position(body.position() + Math.max(bytes, 0));
    }
}
