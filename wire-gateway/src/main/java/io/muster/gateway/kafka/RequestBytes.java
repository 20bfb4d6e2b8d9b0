package io.muster.gateway.kafka;

import java.nio.ByteBuffer;
import java.util.function.Supplier;

/**
 * The bytes of a request, without its length. They are valid while its frame is.
 *
 * @param head the beginning, which must hold the header
 * @param size the size of the whole request
 * @param maxDecodedSize a larger request is never decoded
 * @param whole gives the whole request, and may have to copy it
 */
public record RequestBytes(ByteBuffer head, int size, int maxDecodedSize, Supplier<ByteBuffer> whole) {
    /** A request in one piece, which may be decoded at any size. */
    public static RequestBytes of(ByteBuffer request) {
        ByteBuffer whole = request.slice();
        return new RequestBytes(request, whole.remaining(), Integer.MAX_VALUE, whole::duplicate);
    }
}
