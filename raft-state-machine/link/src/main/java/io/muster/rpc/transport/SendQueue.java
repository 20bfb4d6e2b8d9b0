package io.muster.rpc.transport;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Collects items from many threads for one stream. The stream's thread sends everything queued at once, so a busier stream gets larger
 * batches.
 */
public final class SendQueue<T> {
    private final Queue<T> items = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Executor thread;
    private final Runnable sendAll;

    /** @param sendAll {@linkplain #poll takes} all that is there, and sends it */
    public SendQueue(Executor thread, Runnable sendAll) {
        this.thread = thread;
        this.sendAll = sendAll;
    }

    /** Queues an item. Thread-safe; items from one thread keep their order. */
    public void add(T item) {
        items.add(item);
        if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
            thread.execute(this::run);
        }
    }

    private void run() {
        scheduled.set(false);
        sendAll.run();
    }

    /** Takes the next item to be sent; null if there is none. One thread at a time. */
    public @Nullable T poll() {
        return items.poll();
    }
}
