package io.muster.gateway.frame;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.gateway.channel.CloseReason;
import io.muster.support.LogThrottle;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Bounds the memory of incomplete requests, and of large ones not yet sent upstream, across all connections. Large requests are read as
 * room allows, smallest first. When memory runs out, connections whose request has stalled for a second are closed, largest first; one
 * that is itself waiting for room is spared if closing it would not help. After a few seconds without room, any other connection may be
 * closed, largest first. Thread-safe.
 */
public final class RequestMemory {
    private static final Logger LOG = LoggerFactory.getLogger(RequestMemory.class);
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final MemoryBudget budget;
    private final LogThrottle warnings;

    @GuardedBy("this")
    private final Set<Requests> holders = new HashSet<>();

    private final AtomicLong streamingBytes = new AtomicLong();
    /** The bytes still held by closing connections. */
    @GuardedBy("this")
    private long leavingBytes;

    @GuardedBy("this")
    private long closed;

    public RequestMemory(long limitBytes, LongSupplier nanoClock) {
        this.budget = new MemoryBudget(limitBytes, nanoClock, this::makeRoom);
        this.warnings = new LogThrottle(1, Duration.ofMinutes(1), nanoClock);
    }

    /** The memory of one connection. */
    FrameMemory of(Channel channel) {
        return new Requests(channel);
    }

    /**
     * Counts a request that streams to its broker, unless those under way are already as large as this memory. A broker allocates a whole
     * request at its first bytes, so half requests must not reach it without bound.
     *
     * @return whether it may stream; if so, {@link #endStream} must follow
     */
    public boolean beginStream(int frameBytes) {
        if (streamingBytes.addAndGet(frameBytes) <= budget.limitBytes()) {
            return true;
        }
        endStream(frameBytes);
        return false;
    }

    public void endStream(int frameBytes) {
        streamingBytes.addAndGet(-frameBytes);
    }

    public long usedBytes() {
        return budget.usedBytes();
    }

    private synchronized void makeRoom(long waitedNanos) {
        closeStalled(budget.missingForAllBytes());
        boolean overdue = waitedNanos >= MAX_WAIT_NANOS;
        while (budget.missingBytes() > leavingBytes) {
            Optional<Requests> next = nextToClose(overdue);
            next.ifPresent(this::close);
            if (overdue || next.isEmpty()) {
                return;
            }
        }
    }

    /** Makes room for all waiters at once, because a queue of partial frames would otherwise advance by one per check. */
    @GuardedBy("this")
    private void closeStalled(long missingBytes) {
        long now = budget.nanoTime();
        while (leavingBytes < missingBytes) {
            Optional<Requests> next = largest(one -> !one.paused && isStalled(one, now));
            if (next.isEmpty()) {
                return;
            }
            close(next.get());
        }
    }

    @GuardedBy("this")
    private Optional<Requests> nextToClose(boolean overdue) {
        long now = budget.nanoTime();
        return largest(one -> !budget.isFirst(one.share) && (overdue || isStalled(one, now)));
    }

    @GuardedBy("this")
    private Optional<Requests> largest(Predicate<Requests> eligible) {
        long now = budget.nanoTime();
        return holders.stream()
                .filter(one -> !one.leaving && eligible.test(one))
                .max(Comparator.comparingLong((Requests one) -> one.bytes)
                        .thenComparingLong(one -> now - one.progressNanos));
    }

    private boolean isStalled(Requests one, long now) {
        return one.unfinished
                && now - one.progressNanos >= IDLE_NANOS
                && (!one.share.waits() || one.bytes >= budget.wantedBytes());
    }

    /** Its memory counts until it is freed, because complete requests may still be sent upstream. */
    @GuardedBy("this")
    private void close(Requests requests) {
        requests.leaving = true;
        leavingBytes += requests.bytes;
        closed++;
        warnings.at(LOG, Level.WARN)
                .addKeyValue("requestMemoryBytes", budget.limitBytes())
                .addKeyValue("client", requests.channel.remoteAddress())
                .addKeyValue("closedSoFar", closed)
                .log("the request memory is full; stalled connections that hold much of it are closed");
        requests.channel.eventLoop().execute(() -> CloseReason.REQUEST_MEMORY_FULL.close(requests.channel));
    }

    private synchronized void account(Requests requests, long more) {
        requests.bytes += more;
        leavingBytes += requests.leaving ? more : 0;
        if (requests.bytes == 0) {
            holders.remove(requests);
        } else {
            holders.add(requests);
        }
    }

    /** The requests of one connection. */
    private final class Requests implements FrameMemory {
        private final Channel channel;
        private final MemoryBudget.Share share;
        private volatile long progressNanos = budget.nanoTime();
        private volatile boolean unfinished;
        /** From asking for room until using it. */
        private volatile boolean paused;

        private long bytes;
        private boolean leaving;
        private int onBuffered;

        Requests(Channel channel) {
            this.channel = channel;
            this.share = budget.new Share(channel.eventLoop());
        }

        /** Small requests are always taken, and bounded by their size. */
        @Override
        public void onBuffered(int now) {
            int more = now - onBuffered;
            if (more == 0) {
                return;
            }
            onBuffered = now;
            unfinished |= now > 0;
            budget.add(more);
            account(this, more);
            if (more > 0 && budget.missingBytes() > 0) {
                makeRoom(0);
            }
        }

        @Override
        public void onProgress() {
            progressNanos = budget.nanoTime();
        }

        @Override
        public boolean reserve(int capacity, int frameBytes, Runnable whenRoom) {
            share.begin(frameBytes);
            return take(capacity, whenRoom);
        }

        @Override
        public boolean grow(int bytes, Runnable whenRoom) {
            return take(bytes, whenRoom);
        }

        private boolean take(int more, Runnable whenRoom) {
            paused = true;
            boolean taken = share.take(more, whenRoom);
            if (taken) {
                onProgress();
                paused = false;
                account(this, more);
            }
            return taken;
        }

        @Override
        public ByteBuf allocate(int capacity, int frameBytes) {
            unfinished = true;
            return new TrackedBuf(capacity, this::onFreed);
        }

        private void onFreed(int all) {
            onProgress();
            budget.giveBack(all);
            account(this, -(long) all);
        }

        @Override
        public void onCompleted() {
            unfinished = false;
        }

        @Override
        public void onClosed() {
            share.close();
        }
    }
}
