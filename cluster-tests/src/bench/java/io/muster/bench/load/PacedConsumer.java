package io.muster.bench.load;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;

/** Makes a member send when the Java consumer would at its default settings. */
final class PacedConsumer {
    static final Duration COMMIT_INTERVAL = Duration.ofSeconds(5);

    /** The default {@code retry.backoff.max.ms}. */
    private static final long MAX_BACKOFF_MILLIS = 1_000;

    private static final double JITTER = 0.2;
    private static final Duration SLOW = Duration.ofSeconds(1);

    private final EventLoop loop;
    private final LoadMember member;
    private final Runnable onSlowRequest;

    private Runnable onFirstPosition = () -> {};
    private boolean hasPosition;
    private boolean stopped;
    private long heartbeatSentNanos;

    /** When the last automatic commit that is stored was sent. */
    private long committedNanos = System.nanoTime();

    /** @param onSlowRequest runs when a request ends with an error, or after more than a second */
    PacedConsumer(EventLoop loop, LoadMember member, Runnable onSlowRequest) {
        this.loop = loop;
        this.member = member;
        this.onSlowRequest = onSlowRequest;
    }

    LoadMember member() {
        return member;
    }

    boolean hasCommittedAfter(long nanos) {
        return committedNanos - nanos > 0;
    }

    /** Joins, and goes on with its heartbeats. The action runs once it has a partition and has fetched its offset. */
    void start(Runnable action) {
        onFirstPosition = action;
        heartbeat();
    }

    void startWithAutoCommit() {
        heartbeat();
        loop.schedule(COMMIT_INTERVAL, this::autoCommit);
    }

    void commitSync(Runnable then) {
        untilSuccess(member::commit, then);
    }

    void leave(Runnable then) {
        stopped = true;
        member.leave(error -> then.run());
    }

    void untilSuccess(Consumer<Consumer<Errors>> request, Runnable then) {
        retry(request, ClusterClient.RETRY_BACKOFF.toMillis(), then);
    }

    private void heartbeat() {
        untilSuccess(
                onEnd -> {
                    heartbeatSentNanos = System.nanoTime();
                    member.heartbeat(onEnd);
                },
                this::onHeartbeat);
    }

    private void onHeartbeat() {
        if (member.hasAcknowledged()) {
            loop.schedule(member.interval().minus(since(heartbeatSentNanos)), this::heartbeat);
            return;
        }
        hasPosition = false;
        heartbeat();
        if (!member.owned().isEmpty()) {
            untilSuccess(member::fetchOffsets, this::onPosition);
        }
    }

    private void onPosition() {
        hasPosition = true;
        Runnable action = onFirstPosition;
        onFirstPosition = () -> {};
        action.run();
    }

    /** After a retriable error, the Java consumer's next automatic commit is due after the shortest backoff. */
    private void autoCommit() {
        if (!hasPosition) {
            loop.schedule(COMMIT_INTERVAL, this::autoCommit);
            return;
        }
        long sent = System.nanoTime();
        send(member::commit, error -> {
            if (error == Errors.NONE) {
                committedNanos = sent;
            }
            boolean retriable = error.exception() instanceof RetriableException;
            loop.schedule(
                    retriable ? ClusterClient.RETRY_BACKOFF : COMMIT_INTERVAL.minus(since(sent)), this::autoCommit);
        });
    }

    private void retry(Consumer<Consumer<Errors>> request, long backoffMillis, Runnable then) {
        send(request, error -> {
            if (error == Errors.NONE) {
                then.run();
                return;
            }
            double factor = ThreadLocalRandom.current().nextDouble(1 - JITTER, 1 + JITTER);
            loop.schedule(
                    Duration.ofMillis(Math.round(backoffMillis * factor)),
                    () -> retry(request, Math.min(MAX_BACKOFF_MILLIS, 2 * backoffMillis), then));
        });
    }

    private void send(Consumer<Consumer<Errors>> request, Consumer<Errors> onEnd) {
        if (stopped) {
            return;
        }
        long sent = System.nanoTime();
        request.accept(error -> {
            if (error != Errors.NONE || since(sent).compareTo(SLOW) > 0) {
                onSlowRequest.run();
            }
            onEnd.accept(error);
        });
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }
}
