package io.muster.gateway.connection;

import io.muster.gateway.message.KafkaFrames;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.IntSupplier;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Holds back a SASL handshake until all earlier requests are answered, as a broker does. Otherwise Muster's upstream calls for those
 * requests could interrupt the exchange. Confined to the client's event loop.
 */
final class SaslHandshakeQueue {
    private final Deque<Parked> parked = new ArrayDeque<>();

    private record Parked(ByteBuf frame, long arrivedNanos) {}

    /**
     * Takes a frame if it has to wait.
     *
     * @param unanswered number of earlier requests
     * @param arrivedNanos when it arrived
     */
    boolean park(ByteBuf frame, int unanswered, long arrivedNanos) {
        boolean waits = !parked.isEmpty() || (unanswered > 0 && isHandshake(frame));
        if (waits) {
            parked.add(new Parked(frame, arrivedNanos));
        }
        return waits;
    }

    /** Number of frames that wait. */
    int parked() {
        return parked.size();
    }

    /** Releases the frames that no longer have to wait, each with its time of arrival. */
    void release(IntSupplier unanswered, ObjLongConsumer<ByteBuf> next) {
        while (!parked.isEmpty()
                && (unanswered.getAsInt() == 0 || !isHandshake(parked.element().frame()))) {
            Parked first = parked.remove();
            next.accept(first.frame(), first.arrivedNanos());
        }
    }

    void close() {
        parked.forEach(each -> each.frame().release());
        parked.clear();
    }

    private static boolean isHandshake(ByteBuf frame) {
        return frame.readableBytes() >= KafkaFrames.LENGTH_BYTES + Short.BYTES
                && frame.getShort(frame.readerIndex() + KafkaFrames.LENGTH_BYTES) == ApiKeys.SASL_HANDSHAKE.id;
    }
}
