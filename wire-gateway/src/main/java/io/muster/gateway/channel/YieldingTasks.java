package io.muster.gateway.channel;

import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Tasks of which an event loop runs only a few between two polls of its sockets (ADR 30). An idle loop polls at once, so this limits no
 * rate. A busy one keeps its rounds short for everything else. Confined to the loop.
 */
final class YieldingTasks {
    /** A poll is followed by one task, and by one more for so many that wait. So a long queue does not starve its tasks. */
    static final int WAITING_PER_EXTRA_TASK = 128;

    private static final ThreadLocal<YieldingTasks> OF_LOOP = ThreadLocal.withInitial(YieldingTasks::new);

    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private boolean scheduled;

    private YieldingTasks() {}

    static void add(EventLoop loop, Runnable task) {
        assert loop.inEventLoop();
        YieldingTasks tasks = OF_LOOP.get();
        tasks.waiting.add(task);
        tasks.runAfterPoll(loop);
    }

    /** The loop polls before it runs a newly scheduled task. */
    private void runAfterPoll(EventLoop loop) {
        if (!scheduled && !waiting.isEmpty()) {
            scheduled = true;
            var unused = loop.schedule(() -> runSome(loop), 0, TimeUnit.NANOSECONDS);
        }
    }

    private void runSome(EventLoop loop) {
        try {
            for (int left = 1 + waiting.size() / WAITING_PER_EXTRA_TASK; left > 0; left--) {
                waiting.remove().run();
            }
        } finally {
            scheduled = false;
            runAfterPoll(loop);
        }
    }
}
