package io.muster.gateway.netty;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends responses in request order. Confined to one event loop.
 *
 * <p>A response that waited too long behind others may be stale, and can be replaced.
 */
final class ResponseOrderer {
    private final Deque<Slot> slots = new ArrayDeque<>();
    private final Consumer<ByteBuf> out;
    private final LongSupplier nanoClock;
    private final long lateNanos;
    private final Behind behind;
    private boolean closed;

    /** Takes note of responses that are ready and wait for those before them. */
    interface Behind {
        void ready(ByteBuf response);

        /** The response is sent or dropped. */
        void goes(ByteBuf response);
    }

    /** @param lateNanos how long a response may be ready before it counts as late */
    ResponseOrderer(Consumer<ByteBuf> out, LongSupplier nanoClock, long lateNanos, Behind behind) {
        this.out = out;
        this.nanoClock = nanoClock;
        this.lateNanos = lateNanos;
        this.behind = behind;
    }

    /** Reserves the slot for the next request's response. */
    Slot next() {
        return next(() -> {});
    }

    /** @param whenSent runs after the response is sent, but not if it is dropped */
    Slot next(Runnable whenSent) {
        Slot slot = new Slot(whenSent);
        slots.add(slot);
        return slot;
    }

    /** The number of requests whose responses have not been sent. */
    int inFlight() {
        return slots.size();
    }

    /** Drops all responses, including future ones. */
    void close() {
        closed = true;
        slots.forEach(Slot::drop);
        slots.clear();
    }

    private void letOut() {
        for (Slot first = slots.peek(); first != null && first.frame != null; first = slots.peek()) {
            slots.remove();
            first.letOut();
            first.whenSent.run();
        }
    }

    /** One request's place. */
    final class Slot {
        private final Runnable whenSent;
        private @Nullable ByteBuf frame;
        private Optional<Supplier<ByteBuf>> whenLate = Optional.empty();
        private long readyNanos;
        private boolean waited;

        private Slot(Runnable whenSent) {
            this.whenSent = whenSent;
        }

        /** Whether all earlier responses are sent, so that nothing else is written before this one completes. */
        boolean isFirst() {
            return slots.peek() == this;
        }

        /**
         * Takes ownership of the response frame, and sends or releases it.
         *
         * @param replacement sent instead if the response waits too long
         */
        void complete(ByteBuf response, Optional<Supplier<ByteBuf>> replacement) {
            if (closed) {
                response.release();
                return;
            }
            frame = response;
            whenLate = replacement;
            readyNanos = nanoClock.getAsLong();
            waited = !isFirst();
            if (waited) {
                behind.ready(response);
            } else {
                ResponseOrderer.this.letOut();
            }
        }

        private void letOut() {
            ByteBuf ready = frame;
            if (ready == null) {
                return;
            }
            goes(ready);
            boolean late = whenLate.isPresent() && nanoClock.getAsLong() - readyNanos > lateNanos;
            out.accept(late ? replaced(ready, whenLate.get()) : ready);
        }

        private ByteBuf replaced(ByteBuf response, Supplier<ByteBuf> replacement) {
            try {
                return replacement.get();
            } finally {
                response.release();
            }
        }

        private void drop() {
            ByteBuf ready = frame;
            if (ready != null) {
                goes(ready);
                ready.release();
            }
        }

        private void goes(ByteBuf ready) {
            frame = null;
            if (waited) {
                behind.goes(ready);
            }
        }
    }
}
