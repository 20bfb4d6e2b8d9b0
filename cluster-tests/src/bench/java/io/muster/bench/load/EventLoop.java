package io.muster.bench.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.BooleanSupplier;

/** A selector with timers. It runs only within {@link #runUntil} and {@link #runFor}, on the caller's thread, so nothing needs a lock. */
final class EventLoop implements AutoCloseable {
    /** A condition may look at every member, so it is not checked after every response. */
    private static final long CHECK_INTERVAL_NANOS = 5_000_000;

    private record Timer(long dueNanos, Runnable task) {}

    private final Selector selector;
    private final Queue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::dueNanos));
    private final Queue<LoadConnection> unflushed = new ArrayDeque<>();

    EventLoop() {
        try {
            selector = Selector.open();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void schedule(Duration delay, Runnable task) {
        timers.add(new Timer(System.nanoTime() + delay.toNanos(), task));
    }

    SelectionKey register(SocketChannel channel, LoadConnection connection) throws ClosedChannelException {
        return channel.register(selector, SelectionKey.OP_CONNECT, connection);
    }

    /** All requests of one turn of the loop leave in one write. */
    void flushLater(LoadConnection connection) {
        unflushed.add(connection);
    }

    /** Returns false if the timeout comes first. */
    boolean runUntil(BooleanSupplier condition, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline >= 0) {
                return false;
            }
            runFor(Duration.ofNanos(CHECK_INTERVAL_NANOS));
        }
        return true;
    }

    void runFor(Duration duration) {
        long end = System.nanoTime() + duration.toNanos();
        while (System.nanoTime() - end < 0) {
            runTimers();
            while (!unflushed.isEmpty()) {
                unflushed.remove().flush();
            }
            select(timers.isEmpty() ? end : Math.min(end, timers.element().dueNanos()));
        }
    }

    private void runTimers() {
        long now = System.nanoTime();
        while (!timers.isEmpty() && timers.element().dueNanos() - now <= 0) {
            timers.remove().task().run();
        }
    }

    private void select(long untilNanos) {
        try {
            long millis = Math.max(1, (untilNanos - System.nanoTime()) / 1_000_000);
            selector.select(key -> ((LoadConnection) key.attachment()).onSelected(key), millis);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try (selector) {
            for (SelectionKey key : List.copyOf(selector.keys())) {
                key.channel().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
