package io.muster.cluster.twin;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs tasks one after the other, away from the caller's thread. A failure is thrown at the next wait, and the later tasks still run. */
final class Tasks implements AutoCloseable {
    interface Task {
        void run() throws Exception;
    }

    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final List<Future<?>> added = new ArrayList<>();

    void add(Task task) {
        added.add(thread.submit(() -> {
            task.run();
            return true;
        }));
    }

    boolean isIdle() {
        return added.stream().allMatch(Future::isDone);
    }

    void await() {
        try {
            for (Future<?> task : added) {
                task.get();
            }
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        thread.shutdown();
        await();
    }
}
