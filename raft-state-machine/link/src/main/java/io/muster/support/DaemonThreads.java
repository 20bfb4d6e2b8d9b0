package io.muster.support;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

/** Creates threads that do not keep the process alive. They are named {@code NAME-1}, {@code NAME-2} and so on. */
public final class DaemonThreads {
    private DaemonThreads() {}

    public static ThreadFactory named(String name) {
        AtomicInteger last = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(task, name + "-" + last.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Runs one task on a thread of its own. */
    public static void start(String name, Runnable task) {
        named(name).newThread(task).start();
    }

    /** A fixed number of threads with an unbounded queue. One thread runs its tasks in order. */
    public static ExecutorService pool(String name, int threads) {
        return Executors.newFixedThreadPool(threads, named(name));
    }

    /** As many threads as there are tasks; idle ones end after a minute. */
    public static ExecutorService cachedPool(String name) {
        return Executors.newCachedThreadPool(named(name));
    }
}
