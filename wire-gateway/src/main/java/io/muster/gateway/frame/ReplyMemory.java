package io.muster.gateway.frame;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.gateway.channel.CloseReason;
import io.muster.support.LogThrottle;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Bounds the memory of unread replies across all connections. Large upstream replies are read in turn, when there is room. At the
 * limit, clients that do not read are closed: first those with replies ready, longest stalled first. Thread-safe.
 */
public final class ReplyMemory {
    private static final Logger LOG = LoggerFactory.getLogger(ReplyMemory.class);
    private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final MemoryBudget budget;
    private final LogThrottle warnings;

    @GuardedBy("this")
    private final Set<UnreadReplies> pending = new HashSet<>();
    /** The bytes of clients that are about to be closed. */
    private final AtomicLong leavingBytes = new AtomicLong();

    public ReplyMemory(long limitBytes, LongSupplier nanoClock) {
        this.budget = new MemoryBudget(limitBytes, nanoClock, this::makeRoom);
        this.warnings = new LogThrottle(1, Duration.ofMinutes(1), nanoClock);
    }

    /** The memory of the replies on one connection to upstream. */
    public FrameMemory of(EventExecutor loop) {
        return new LargeReplies(loop);
    }

    long nanoTime() {
        return budget.nanoTime();
    }

    public long usedBytes() {
        return budget.usedBytes();
    }

    /** Records whether a client has unread replies. */
    synchronized void setUnread(UnreadReplies replies, boolean some) {
        if (some) {
            pending.add(replies);
        } else {
            pending.remove(replies);
        }
    }

    /** Accounts for replies that are already in memory. Closes a client immediately if the limit is far exceeded. */
    void add(long bytes) {
        budget.add(bytes);
        long missing = bytes < 0 ? 0 : budget.unreservedBytes() - leavingBytes.get() - budget.limitBytes();
        if (missing > 0) {
            closeStalled(missing > budget.limitBytes() ? 0 : STALLED_NANOS);
        }
    }

    /** A short queue clears by itself. Once it has stood for a while, room is made for all of it. */
    private synchronized void makeRoom(long waitedNanos) {
        long missing = waitedNanos < STALLED_NANOS ? budget.missingBytes() : budget.missingForAllBytes();
        boolean closed = true;
        while (closed && missing > leavingBytes.get()) {
            closed = closeStalled(STALLED_NANOS);
        }
    }

    /** Closes the slowest client that has read nothing for this long; false if there is none. */
    private synchronized boolean closeStalled(long forNanos) {
        long now = budget.nanoTime();
        Optional<UnreadReplies> slowest = pending.stream()
                .filter(one -> now - one.waitingSinceNanos() >= forNanos)
                .min(Comparator.comparing((UnreadReplies one) -> !one.hasReadableReply())
                        .thenComparingLong(UnreadReplies::waitingSinceNanos));
        if (slowest.isEmpty()) {
            return false;
        }
        pending.remove(slowest.get());
        Channel channel = slowest.get().channel();
        warnings.at(LOG, Level.WARN)
                .addKeyValue("replyMemoryBytes", budget.limitBytes())
                .addKeyValue("client", channel.remoteAddress())
                .log("the reply memory is full of unread replies; the slowest clients are closed");
        long held = slowest.get().bytes();
        leavingBytes.addAndGet(held);
        channel.eventLoop().execute(() -> {
            CloseReason.REPLY_MEMORY_FULL.close(channel);
            leavingBytes.addAndGet(-held);
        });
        return true;
    }

    /** The large replies of one connection to upstream. */
    private final class LargeReplies implements FrameMemory {
        private final MemoryBudget.Share share;

        LargeReplies(EventExecutor loop) {
            this.share = budget.new Share(loop);
        }

        @Override
        public void onBuffered(int bytes) {}

        @Override
        public void onProgress() {}

        /** Reserves memory for the whole reply. */
        @Override
        public boolean reserve(int capacity, int frameBytes, Runnable whenRoom) {
            share.begin(0);
            return share.take(frameBytes, whenRoom);
        }

        @Override
        public boolean grow(int bytes, Runnable whenRoom) {
            return true;
        }

        @Override
        public ByteBuf allocate(int capacity, int frameBytes) {
            return new TrackedBuf(capacity, bytes -> budget.giveBack(frameBytes));
        }

        @Override
        public void onCompleted() {}

        @Override
        public void onClosed() {
            share.close();
        }
    }
}
