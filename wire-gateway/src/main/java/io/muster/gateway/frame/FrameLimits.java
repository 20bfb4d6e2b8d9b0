package io.muster.gateway.frame;

import io.muster.core.collection.SafeCopies;
import io.muster.gateway.message.KafkaFrames;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;
import java.util.Set;

/**
 * Frame size limits in bytes, excluding the length prefix.
 *
 * @param min smaller ones hold no header
 * @param max larger ones end their connection
 * @param limitedApis API keys, the first two bytes of a request, that have a smaller limit
 * @param maxOfLimitedApis that limit
 */
public record FrameLimits(int min, int max, Set<Short> limitedApis, int maxOfLimitedApis) {
    public FrameLimits {
        limitedApis = SafeCopies.setOf(limitedApis);
    }

    /** Bytes that must be there, the length included, before a large frame can be checked. */
    static final int HEAD_BYTES = KafkaFrames.LENGTH_BYTES + Short.BYTES;

    public static FrameLimits of(int min, int max) {
        return new FrameLimits(min, max, Set.of(), max);
    }

    /** These limits, with no frame above this size. */
    FrameLimits atMost(int bytes) {
        return new FrameLimits(min, Math.min(max, bytes), limitedApis, maxOfLimitedApis);
    }

    /**
     * The size of the frame that begins at the reader index, its length not counted.
     *
     * @param head holds at least the length prefix; with {@link #HEAD_BYTES}, the API's own limit is checked too
     */
    int sizeOf(ByteBuf head) {
        int size = head.getInt(head.readerIndex());
        if (size < min || size > max) {
            throw new CorruptedFrameException("a frame of " + size + " bytes");
        }
        if (size > maxOfLimitedApis && head.readableBytes() >= HEAD_BYTES) {
            short key = head.getShort(head.readerIndex() + KafkaFrames.LENGTH_BYTES);
            if (limitedApis.contains(key)) {
                throw new CorruptedFrameException("a request of " + size + " bytes with API key " + key);
            }
        }
        return size;
    }
}
