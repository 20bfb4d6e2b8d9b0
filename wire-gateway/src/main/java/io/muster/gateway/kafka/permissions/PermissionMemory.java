package io.muster.gateway.kafka.permissions;

import java.util.concurrent.atomic.AtomicLong;

/** Bounds the heap that the cached permissions of all connections take, beyond a few names for each. Thread-safe. */
public final class PermissionMemory {
    private static final int HEAP_SHARE = 32;

    private final AtomicLong freeBytes;

    PermissionMemory(long limitBytes) {
        this.freeBytes = new AtomicLong(limitBytes);
    }

    /** A 32nd of the heap. */
    public static PermissionMemory ofHeap() {
        return new PermissionMemory(Runtime.getRuntime().maxMemory() / HEAP_SHARE);
    }

    boolean tryReserve(long bytes) {
        return freeBytes.getAndUpdate(free -> free >= bytes ? free - bytes : free) >= bytes;
    }

    void release(long bytes) {
        freeBytes.addAndGet(bytes);
    }
}
