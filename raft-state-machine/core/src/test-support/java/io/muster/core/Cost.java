package io.muster.core;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** What some work has allocated on this thread. Unlike time, that does not depend on the machine or its load. */
public record Cost(long bytes) {
    public static final Cost NONE = new Cost(0);

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    public static Cost of(Runnable work) {
        long bytes = THREADS.getCurrentThreadAllocatedBytes();
        work.run();
        return new Cost(THREADS.getCurrentThreadAllocatedBytes() - bytes);
    }

    public Cost plus(Cost other) {
        return new Cost(bytes + other.bytes);
    }
}
