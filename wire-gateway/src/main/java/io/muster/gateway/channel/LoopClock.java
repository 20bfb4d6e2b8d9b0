package io.muster.gateway.channel;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Knows when one event loop last polled its sockets, and notices when the loop was paused (ADR 20). A pause is a gap
 * between two {@linkplain #check checks} that is longer than the bound. A busy loop checks between its sockets, so it is
 * not paused. Confined to the loop, except for {@link #isPaused}.
 */
public final class LoopClock {
    /** An idle loop must wake this often, or its wait would look like a pause. */
    public static final Duration TICK = Duration.ofMillis(100);

    private final LongSupplier nanoClock;
    private final long boundNanos;
    private final Set<Runnable> pauseListeners = new LinkedHashSet<>();
    private long checkedNanos;
    /** Follows {@link #checkedNanos} once the listeners have run. */
    private volatile long awakeNanos;

    /** The number of the latest poll, and when it began. */
    private long poll;

    private long pollNanos;
    /** The same of the latest poll that handled every ready socket. */
    private long completePoll;

    private long completePollNanos;
    /** The poll in or after which the latest pause ended, and when it ended. */
    private long resumedPoll = -1;

    private long resumedNanos;

    /** Must be made when the loop starts to run. */
    public LoopClock(LongSupplier nanoClock, Duration bound) {
        this.nanoClock = nanoClock;
        this.boundNanos = bound.toNanos();
        this.checkedNanos = nanoClock.getAsLong();
        this.awakeNanos = checkedNanos;
        this.completePollNanos = checkedNanos;
    }

    /** Reads the clock. Runs the listeners first if the loop was paused since the last check. */
    public void check() {
        long gapNanos = nanoClock.getAsLong() - checkedNanos;
        checkedNanos += gapNanos;
        if (gapNanos > boundNanos) {
            resumedPoll = poll;
            resumedNanos = checkedNanos;
            List.copyOf(pauseListeners).forEach(Runnable::run);
        }
        awakeNanos = checkedNanos;
    }

    void beginPoll() {
        check();
        poll++;
        pollNanos = checkedNanos;
    }

    /** The poll has handled every socket that was ready when it began. */
    void completePoll() {
        completePoll = poll;
        completePollNanos = pollNanos;
    }

    public void addPauseListener(Runnable listener) {
        pauseListeners.add(listener);
    }

    public void removePauseListener(Runnable listener) {
        pauseListeners.remove(listener);
    }

    /** Whether a pause lasts, or has ended and is not dealt with yet. Any thread. */
    public boolean isPaused() {
        return nanoClock.getAsLong() - awakeNanos > boundNanos;
    }

    /** Whether sockets may still hold bytes that arrived during a pause. */
    public boolean isCatchingUp() {
        return !hasPolledAfter(resumedPoll);
    }

    /** The number of the latest poll. */
    public long poll() {
        return poll;
    }

    /** Whether a later poll than this one was complete. */
    public boolean hasPolledAfter(long earlierPoll) {
        return completePoll > earlierPoll;
    }

    /** When the latest complete poll began. A socket that has been watched since then holds no older bytes. */
    public long polledNanos() {
        return completePollNanos;
    }

    /** Whether this time was more than the bound ago, at the latest check. */
    public boolean isStale(long nanos) {
        return checkedNanos - nanos > boundNanos;
    }

    /** Whether a pause has kept the loop from work that was given to it at this time, for more than the bound. */
    public boolean wasPausedSince(long nanos) {
        return resumedPoll >= 0 && resumedNanos - nanos > boundNanos;
    }
}
