package io.muster.gateway.netty;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledUnsafeDirectByteBuf;
import java.util.function.IntConsumer;

/** The buffer of one large frame, which reports its final release. */
final class TrackedBuf extends UnpooledUnsafeDirectByteBuf {
    private final IntConsumer freed;

    /** @param freed receives the buffer's size in bytes; called on any thread */
    TrackedBuf(int capacity, int maxCapacity, IntConsumer freed) {
        super(UnpooledByteBufAllocator.DEFAULT, capacity, maxCapacity);
        this.freed = freed;
    }

    @Override
    protected void deallocate() {
        int capacity = capacity();
        super.deallocate();
        freed.accept(capacity);
    }
}
