package io.muster.gateway.message;

import io.muster.core.limit.MessageSizeLimits;
import java.nio.ByteBuffer;
import java.util.function.Supplier;

/**
 * The bytes of a request, without its length. They are valid while its frame is.
 *
 * @param head the beginning, which must hold the header
 * @param size the size of the whole request
 * @param maxGroupRequestSize a larger JoinGroup or SyncGroup is not decoded
 * @param whole gives the whole request, and may have to copy it
 */
public record RequestBytes(ByteBuffer head, int size, int maxGroupRequestSize, Supplier<ByteBuffer> whole) {
    /** A request in one piece, with the default limit on its size. */
    public static RequestBytes of(ByteBuffer request) {
        ByteBuffer whole = request.slice();
        return new RequestBytes(
                request, whole.remaining(), MessageSizeLimits.DEFAULT.clientRequestBytes(), whole::duplicate);
    }
}
