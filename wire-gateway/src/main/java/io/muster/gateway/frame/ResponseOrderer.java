package io.muster.gateway.frame;

import io.muster.support.ThreadOwner;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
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
public final class ResponseOrderer {
    private final Deque<Slot> slots = new ArrayDeque<>();
    private final Consumer<ByteBuf> out;
    private final LongSupplier nanoClock;
    private final long lateNanos;
    private final WaitListener waitListener;
    private final ThreadOwner owner = new ThreadOwner();
    private boolean closed;

    /** Takes note of responses that are ready and wait for those before them. */
    interface WaitListener {
        void onWaiting(ByteBuf response);

        /** The response is sent or dropped. */
        void onReleased(ByteBuf response);
    }

    /** @param lateNanos how long a response may be ready before it counts as late */
    public ResponseOrderer(Consumer<ByteBuf> out, LongSupplier nanoClock, long lateNanos, WaitListener waitListener) {
        this.out = out;
        this.nanoClock = nanoClock;
        this.lateNanos = lateNanos;
        this.waitListener = waitListener;
    }

    /**
     * Reserves the slot for the next request's response.
     *
     * @param whenSent runs once the request is both completed and answered, but not if its response is dropped
     */
    public Slot next(Runnable whenSent) {
        assert owner.isCurrent();
        Slot slot = new Slot(whenSent);
        slots.add(slot);
        return slot;
    }

    /** The number of requests whose responses have not been sent. */
    public int inFlight() {
        return slots.size();
    }

    /** Drops all responses, including future ones. */
    public void close() {
        closed = true;
        slots.forEach(Slot::drop);
        slots.clear();
    }

    private void sendReady() {
        for (Slot first = slots.peek(); first != null && first.frame != null; first = slots.peek()) {
            slots.remove();
            first.send();
            if (!first.refusedEarly) {
                first.whenSent.run();
            }
        }
    }

    /** One request's place. */
    public final class Slot {
        private final Runnable whenSent;
        private @Nullable ByteBuf frame;
        private Optional<Supplier<ByteBuf>> whenLate = Optional.empty();
        private @Nullable Supplier<ByteBuf> earlyRefusal;
        private final long arrivedNanos = nanoClock.getAsLong();
        private long readyNanos;
        private boolean waited;
        /** The client has its answer, but the request is still running. */
        private boolean refusedEarly;

        private Slot(Runnable whenSent) {
            this.whenSent = whenSent;
        }

        /** Whether all earlier responses are sent, so that nothing else is written before this one completes. */
        public boolean isFirst() {
            return slots.peek() == this;
        }

        /** How long ago the request arrived. */
        public long ageNanos() {
            return nanoClock.getAsLong() - arrivedNanos;
        }

        /** Whether the response is ready and waits for earlier ones. */
        public boolean isWaiting() {
            return frame != null;
        }

        /** Lets {@link #refuseEarlier} of a later slot send this instead of the response; null forbids that. */
        public void earlyRefusal(@Nullable Supplier<ByteBuf> refusal) {
            earlyRefusal = refusal;
        }

        /**
         * Sends this waiting response now, if all unanswered requests before it can be refused early. Their real responses are dropped.
         *
         * @param alsoLater whether to refuse those behind it too, so that none takes effect before the repetition of an earlier one
         */
        public void refuseEarlier(boolean alsoLater) {
            if (!isWaiting()) {
                return;
            }
            List<Slot> unanswered = slots.stream()
                    .takeWhile(slot -> slot != this)
                    .filter(slot -> !slot.isWaiting())
                    .toList();
            if (unanswered.stream().allMatch(slot -> slot.earlyRefusal != null)) {
                List<Slot> refused = alsoLater
                        ? slots.stream()
                                .filter(slot -> !slot.isWaiting() && slot.earlyRefusal != null)
                                .toList()
                        : unanswered;
                refused.forEach(Slot::refuse);
            }
        }

        private void refuse() {
            ByteBuf refusal = Objects.requireNonNull(earlyRefusal).get();
            refusedEarly = true;
            accept(refusal, Optional.empty());
        }

        /**
         * Takes ownership of the response frame, and sends or releases it.
         *
         * @param replacement sent instead if the response waits too long
         */
        public void complete(ByteBuf response, Optional<Supplier<ByteBuf>> replacement) {
            assert owner.isCurrent();
            earlyRefusal = null;
            if (refusedEarly) {
                response.release();
                whenSent.run();
            } else {
                accept(response, replacement);
            }
        }

        private void accept(ByteBuf response, Optional<Supplier<ByteBuf>> replacement) {
            if (closed) {
                response.release();
                return;
            }
            frame = response;
            whenLate = replacement;
            readyNanos = nanoClock.getAsLong();
            waited = !isFirst();
            if (waited) {
                waitListener.onWaiting(response);
            } else {
                ResponseOrderer.this.sendReady();
            }
        }

        private void send() {
            ByteBuf ready = frame;
            if (ready == null) {
                return;
            }
            detach(ready);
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
                detach(ready);
                ready.release();
            }
        }

        private void detach(ByteBuf ready) {
            frame = null;
            if (waited) {
                waitListener.onReleased(ready);
            }
        }
    }
}
