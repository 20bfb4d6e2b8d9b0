package io.muster.cluster.kit;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/**
 * Runs a Java consumer on a thread of its own, and closes it there. The test's step polls, handles the records and commits. Whatever is
 * thrown ends the loop, and {@link #assertNotFailed} and {@link #close} throw it again.
 */
public final class PollLoop implements AutoCloseable {
    private final AtomicBoolean stopping;
    private final CompletableFuture<Void> ended;

    private PollLoop(AtomicBoolean stopping, CompletableFuture<Void> ended) {
        this.stopping = stopping;
        this.ended = ended;
    }

    /** Gets the consumer, subscribes it, and repeats the step until it is stopped. All of that happens on the new thread. */
    public static PollLoop start(
            String threadName,
            Supplier<KafkaConsumer<String, String>> newConsumer,
            Consumer<KafkaConsumer<String, String>> subscribe,
            Consumer<KafkaConsumer<String, String>> step) {
        return startRestarting(threadName, newConsumer, subscribe, consumer -> {
            step.accept(consumer);
            return true;
        });
    }

    /** As {@link #start}, but a step that returns false closes the consumer, and a new one takes its place. */
    public static PollLoop startRestarting(
            String threadName,
            Supplier<KafkaConsumer<String, String>> newConsumer,
            Consumer<KafkaConsumer<String, String>> subscribe,
            Predicate<KafkaConsumer<String, String>> step) {
        AtomicBoolean stopping = new AtomicBoolean();
        Runnable loop = () -> {
            do {
                try (KafkaConsumer<String, String> consumer = newConsumer.get()) {
                    subscribe.accept(consumer);
                    boolean alive = true;
                    while (alive && !stopping.get()) {
                        alive = step.test(consumer);
                    }
                }
            } while (!stopping.get());
        };
        return new PollLoop(stopping, CompletableFuture.runAsync(loop, task -> new Thread(task, threadName).start()));
    }

    /** Returns a view of this loop that gives a failure of this type to the handler, and does not throw it. The loop still ends. */
    public <T extends Throwable> PollLoop catching(Class<T> type, Consumer<T> handler) {
        return new PollLoop(stopping, ended.exceptionally(wrapped -> {
            Throwable failure = wrapped.getCause();
            if (!type.isInstance(failure)) {
                throw new CompletionException(failure);
            }
            handler.accept(type.cast(failure));
            return null;
        }));
    }

    /** Throws a {@link CompletionException} if the loop has failed. */
    public void assertNotFailed() {
        ended.getNow(null);
    }

    /** Whether the consumer is closed, after a stop or a failure. */
    public boolean hasEnded() {
        return ended.isDone();
    }

    /** Lets the loop end after its current step, and does not wait for that. */
    public void stop() {
        stopping.set(true);
    }

    /** Stops the loop, and waits until the consumer is closed. */
    @Override
    public void close() {
        stop();
        ended.join();
    }
}
