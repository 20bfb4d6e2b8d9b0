package io.muster.gateway.frame;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.gateway.message.DecodeAllowance;
import io.muster.gateway.message.KafkaRequest;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Bounds the heap that decoded requests hold until they are answered, across all connections (ADR 11). Requests that could pass unread
 * get half of it. When another does not fit, connections are closed, largest first, that hold more than its own or have held theirs for
 * seconds. If there are none, its own is closed. Thread-safe.
 */
public final class DecodedRequestMemory {
    /** Connections report in steps, so that ordinary requests take no lock. */
    private static final int STEP_BYTES = 4 * 1024;

    private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A connection is not read while it holds more than this part of the memory. */
    private static final int PARTS = 16;

    private static final int HEAP_SHARE = 8;

    private final long limitBytes;
    private final LongSupplier nanoClock;

    @GuardedBy("this")
    private final Set<Account> holders = new HashSet<>();

    @GuardedBy("this")
    private long usedBytes;

    /** The bytes still held by closing connections. */
    @GuardedBy("this")
    private long leavingBytes;

    /** The connection behind an account. */
    public interface Holder {
        /** Stops or resumes reading requests. Called on the connection's event loop. */
        void pause(boolean paused);

        /** Closes the connection and gives up its requests. Called on any thread; must not block. */
        void evict();
    }

    DecodedRequestMemory(long limitBytes, LongSupplier nanoClock) {
        this.limitBytes = limitBytes;
        this.nanoClock = nanoClock;
    }

    /** An eighth of the heap. */
    public static DecodedRequestMemory ofHeap() {
        return new DecodedRequestMemory(Runtime.getRuntime().maxMemory() / HEAP_SHARE, System::nanoTime);
    }

    public Account of(Holder connection) {
        return new Account(connection);
    }

    synchronized long usedBytes() {
        return usedBytes;
    }

    private synchronized boolean grow(Account account, long more, DecodeAllowance.Need need) {
        if (need == DecodeAllowance.Need.OPTIONAL && usedBytes + more > limitBytes / 2) {
            return false;
        }
        if (account.leaving || !makeRoom(account, more)) {
            evict(account);
            return false;
        }
        if (holders.add(account)) {
            account.sinceNanos = nanoClock.getAsLong();
        }
        account.reportedBytes += more;
        usedBytes += more;
        return true;
    }

    /** Closing takes a moment, in which the limit may be exceeded by half. */
    @GuardedBy("this")
    private boolean makeRoom(Account account, long more) {
        if (account.reportedBytes + more > limitBytes || usedBytes + more > limitBytes + limitBytes / 2) {
            return false;
        }
        while (usedBytes - leavingBytes + more > limitBytes) {
            Optional<Account> next = nextToEvict(account, account.reportedBytes + more);
            if (next.isEmpty()) {
                return false;
            }
            evict(next.get());
        }
        return true;
    }

    @GuardedBy("this")
    private Optional<Account> nextToEvict(Account asking, long askingBytes) {
        long now = nanoClock.getAsLong();
        return holders.stream()
                .filter(one -> one != asking && !one.leaving)
                .filter(one -> one.reportedBytes > askingBytes || now - one.sinceNanos >= STALLED_NANOS)
                .max(Comparator.comparingLong(one -> one.reportedBytes));
    }

    @GuardedBy("this")
    private void evict(Account account) {
        if (!account.leaving) {
            account.leaving = true;
            leavingBytes += account.reportedBytes;
            account.connection.evict();
        }
    }

    private synchronized void shrink(Account account, long less) {
        account.reportedBytes -= less;
        account.sinceNanos = nanoClock.getAsLong();
        usedBytes -= less;
        leavingBytes -= account.leaving ? less : 0;
        if (account.reportedBytes == 0) {
            holders.remove(account);
        }
    }

    /** The requests of one connection. Confined to its event loop. */
    public final class Account implements DecodeAllowance {
        private final Holder connection;
        private long bytes;
        private boolean closed;

        // Written under the lock of the whole memory.
        private long reportedBytes;
        private long sinceNanos;
        private boolean leaving;

        private Account(Holder connection) {
            this.connection = connection;
        }

        @Override
        public boolean take(long more, Need need) {
            long unreported = inSteps(bytes + more) - reportedBytes;
            if (closed || (unreported > 0 && !grow(this, unreported, need))) {
                return false;
            }
            set(bytes + more);
            return true;
        }

        /** Counts the header of a request that waits for its answer. The result gives back all that the request has taken. */
        public Runnable awaitsAnswer(KafkaRequest request) {
            long headerBytes =
                    2L * Objects.requireNonNullElse(request.clientId(), "").length();
            long taken = take(headerBytes, Need.REQUIRED) ? headerBytes : 0;
            return () -> giveBack(taken + request.decodedBytes());
        }

        /** Gives back everything, once the connection's requests are finished or abandoned. */
        public void close() {
            giveBack(bytes);
            closed = true;
        }

        private void giveBack(long less) {
            if (closed) {
                return;
            }
            long surplus = reportedBytes - inSteps(bytes - less);
            if (surplus > 0) {
                shrink(this, surplus);
            }
            set(bytes - less);
        }

        private void set(long now) {
            boolean wasFull = bytes > limitBytes / PARTS;
            bytes = now;
            if (wasFull != (now > limitBytes / PARTS)) {
                connection.pause(!wasFull);
            }
        }

        private static long inSteps(long bytes) {
            return bytes / STEP_BYTES * STEP_BYTES;
        }
    }
}
