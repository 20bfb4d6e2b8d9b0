package io.muster.gateway.kafka.api.heartbeat;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.core.limit.TopicPattern;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Runs the pattern searches of all groups on one thread, in slices. The search that will have cost least after its next step goes
 * first, so an expensive one delays others by one step at most (ADR 17). Thread-safe.
 */
final class PatternQueue {
    static final Duration MAX_SEARCH_TIME = Duration.ofSeconds(30);

    /** Past this, the most expensive searches are given up. */
    static final long MAX_QUEUED_BYTES = 32L << 20;

    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Executor thread;
    private final LongSupplier nanoClock;

    @GuardedBy("this")
    private final TreeSet<Turn> turns =
            new TreeSet<>(Comparator.comparingLong(Turn::rankNanos).thenComparingLong(Turn::ticket));

    @GuardedBy("this")
    private final Set<String> groupIds = new HashSet<>();

    @GuardedBy("this")
    private long queuedBytes;

    @GuardedBy("this")
    private long lastTicket;

    private record Job(String groupId, PatternSearch search, CompletableFuture<PatternSearch.Result> result) {}

    private record Turn(Job job, long spentNanos, long rankNanos, long bytes, long ticket) {}

    /** The thread ends when it is idle, so there is nothing to close. */
    PatternQueue() {
        this(
                new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), PatternQueue::newThread),
                System::nanoTime);
    }

    /** @param thread runs one task at a time, with a stack of {@link TopicPattern#STACK_BYTES} */
    PatternQueue(Executor thread, LongSupplier nanoClock) {
        this.thread = thread;
        this.nanoClock = nanoClock;
    }

    private static Thread newThread(Runnable task) {
        Thread thread = new Thread(null, task, "muster-patterns", TopicPattern.STACK_BYTES);
        thread.setDaemon(true);
        return thread;
    }

    /** Empty if the group has a search under way. */
    Optional<CompletableFuture<PatternSearch.Result>> submit(String groupId, PatternSearch search) {
        synchronized (this) {
            if (!groupIds.add(groupId)) {
                return Optional.empty();
            }
        }
        Job job = new Job(groupId, search, new CompletableFuture<>());
        enqueue(job, 0);
        return Optional.of(job.result());
    }

    private void enqueue(Job job, long spentNanos) {
        List<Job> evicted = new ArrayList<>();
        synchronized (this) {
            PatternSearch search = job.search();
            Turn turn = new Turn(job, spentNanos, spentNanos + search.nextStepNanos(), search.bytes(), ++lastTicket);
            turns.add(turn);
            queuedBytes += turn.bytes();
            while (queuedBytes > MAX_QUEUED_BYTES && turns.size() > 1) {
                evicted.add(remove(turns.last()).job());
            }
        }
        evicted.forEach(costly -> giveUp(costly, "the gateway has too many patterns to match"));
        thread.execute(() -> next().ifPresent(this::run));
    }

    private synchronized Optional<Turn> next() {
        return turns.isEmpty() ? Optional.empty() : Optional.of(remove(turns.first()));
    }

    private synchronized Turn remove(Turn turn) {
        turns.remove(turn);
        queuedBytes -= turn.bytes();
        return turn;
    }

    private void run(Turn turn) {
        Job job = turn.job();
        long spentNanos;
        try {
            spentNanos = turn.spentNanos() + slice(job.search());
        } catch (RuntimeException | StackOverflowError e) {
            giveUp(job, "matching failed with " + e.getClass().getName());
            return;
        }
        if (job.search().isDone()) {
            finish(job);
        } else if (spentNanos > MAX_SEARCH_TIME.toNanos()) {
            giveUp(job, "matching took more than " + MAX_SEARCH_TIME.toSeconds() + " s");
        } else {
            enqueue(job, spentNanos);
        }
    }

    /** Returns the time that it took. A slice ends before a step that costs more than its first, which must wait for its own turn. */
    private long slice(PatternSearch search) {
        long start = nanoClock.getAsLong();
        long maxStepNanos = Math.max(SLICE_NANOS, search.nextStepNanos());
        long tookNanos = 0;
        while (!search.isDone() && tookNanos < SLICE_NANOS && search.nextStepNanos() <= maxStepNanos) {
            search.step();
            tookNanos = nanoClock.getAsLong() - start;
        }
        return tookNanos;
    }

    private void giveUp(Job job, String why) {
        job.search().giveUp(why);
        finish(job);
    }

    private void finish(Job job) {
        synchronized (this) {
            groupIds.remove(job.groupId());
        }
        job.result().complete(job.search().result());
    }
}
