package io.muster.gateway.frame;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.CompositeByteBuf;
import java.util.function.IntConsumer;

/** The buffer of one large frame. It grows by pooled pieces without moving what it holds, and reports its final release. */
final class TrackedBuf extends CompositeByteBuf {
    /** Netty does not pool much larger buffers, and fresh memory costs a page fault per page. */
    private static final int PIECE_BYTES = 128 * 1024;

    private final IntConsumer freed;

    /** @param freed receives the buffer's size in bytes; called on any thread */
    TrackedBuf(int capacity, IntConsumer freed) {
        super(ByteBufAllocator.DEFAULT, true, Integer.MAX_VALUE);
        this.freed = freed;
        capacity(capacity);
    }

    @Override
    public CompositeByteBuf capacity(int wanted) {
        while (wanted - capacity() > PIECE_BYTES) {
            super.capacity(capacity() + PIECE_BYTES);
        }
        return super.capacity(wanted);
    }

    @Override
    protected void deallocate() {
        int capacity = capacity();
        super.deallocate();
        freed.accept(capacity);
    }
}
