package io.muster.capacity;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;

/** Measures the heap, for tests that run alone. */
public final class LiveHeap {
    private LiveHeap() {}

    /** What a full collection leaves. The current usage would add the allocation buffers that other threads have taken since. */
    public static long bytes() {
        System.gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
    }
}
