package io.muster.gateway.frame;

import io.muster.core.collection.Copies;
import io.muster.gateway.kafka.message.KafkaFrames;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;
import java.util.Set;

/**
 * Frame size limits in bytes, excluding the length prefix.
 *
 * @param least smaller ones hold no header
 * @param most larger ones end their connection
 * @param smaller API keys, the first two bytes of a request, that have a smaller limit
 * @param mostOfSmaller that limit
 */
public record FrameLimits(int least, int most, Set<Short> smaller, int mostOfSmaller) {
    public FrameLimits {
        smaller = Copies.setOf(smaller);
    }

    /** Bytes that must be there, the length included, before a large frame can be judged. */
    static final int HEAD_BYTES = KafkaFrames.LENGTH_BYTES + Short.BYTES;

    public static FrameLimits of(int least, int most) {
        return new FrameLimits(least, most, Set.of(), most);
    }

    /** These limits, with no frame above this size. */
    FrameLimits atMost(int bytes) {
        return new FrameLimits(least, Math.min(most, bytes), smaller, mostOfSmaller);
    }

    /**
     * The size of the frame that begins at the reader index, its length not counted.
     *
     * @param head holds at least the length prefix; with {@link #HEAD_BYTES}, the API's own limit is checked too
     */
    int sizeOf(ByteBuf head) {
        int size = head.getInt(head.readerIndex());
        if (size < least || size > most) {
            throw new CorruptedFrameException("a frame of " + size + " bytes");
        }
        if (size > mostOfSmaller && head.readableBytes() >= HEAD_BYTES) {
            short key = head.getShort(head.readerIndex() + KafkaFrames.LENGTH_BYTES);
            if (smaller.contains(key)) {
                throw new CorruptedFrameException("a request of " + size + " bytes with API key " + key);
            }
        }
        return size;
    }
}
