package io.muster.core;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** What some work has taken on this thread. Unlike wall time, neither figure depends much on the machine's load. */
public record Cost(long bytes, long cpuNanos) {
    public static final Cost NONE = new Cost(0, 0);

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    public static Cost of(Runnable work) {
        long bytes = THREADS.getCurrentThreadAllocatedBytes();
        long nanos = THREADS.getCurrentThreadCpuTime();
        work.run();
        return new Cost(THREADS.getCurrentThreadAllocatedBytes() - bytes, THREADS.getCurrentThreadCpuTime() - nanos);
    }

    public Cost plus(Cost other) {
        return new Cost(bytes + other.bytes, cpuNanos + other.cpuNanos);
    }
}
