package io.muster.bench.load;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;
import org.apache.kafka.common.protocol.Errors;

/** Keeps a fixed number of requests in flight on each connection. The members that share a connection take turns. */
public final class ClosedLoop {
    private static final int SIGNIFICANT_DIGITS = 3;

    /** A latency includes the wait behind the connection's other requests. */
    public record Result(long requests, double perSecond, double p99Millis) {}

    private final BiConsumer<LoadMember, Consumer<Errors>> request;
    private final Histogram latencyNanos = new Histogram(SIGNIFICANT_DIGITS);
    private final Map<Errors, Integer> errors = new TreeMap<>();
    private int inFlight;
    private boolean stopped;

    private ClosedLoop(BiConsumer<LoadMember, Consumer<Errors>> request) {
        this.request = request;
    }

    /** Fails if any request does: an error may be cheaper than an answer. */
    static Result run(
            EventLoop loop,
            List<LoadMember> members,
            BiConsumer<LoadMember, Consumer<Errors>> request,
            int depth,
            Duration duration) {
        Map<LoadConnection, Queue<LoadMember>> turns = new LinkedHashMap<>();
        members.forEach(member -> turns.computeIfAbsent(member.connection(), connection -> new ArrayDeque<>())
                .add(member));
        ClosedLoop run = new ClosedLoop(request);
        long start = System.nanoTime();
        for (Queue<LoadMember> idle : turns.values()) {
            for (int i = 0; i < depth && !idle.isEmpty(); i++) {
                run.sendNext(idle);
            }
        }
        loop.runFor(duration);
        double perSecond = run.latencyNanos.getTotalCount() * 1e9 / (System.nanoTime() - start);
        run.stopped = true;
        if (!loop.runUntil(() -> run.inFlight == 0, GroupLoad.TIMEOUT) || !run.errors.isEmpty()) {
            throw new IllegalStateException(run.inFlight + " requests got no answer, and these failed: " + run.errors);
        }
        return new Result(run.latencyNanos.getTotalCount(), perSecond, run.latencyNanos.getValueAtPercentile(99) / 1e6);
    }

    private void sendNext(Queue<LoadMember> idle) {
        LoadMember member = idle.remove();
        long sent = System.nanoTime();
        inFlight++;
        request.accept(member, error -> {
            inFlight--;
            latencyNanos.recordValue(System.nanoTime() - sent);
            idle.add(member);
            if (error != Errors.NONE) {
                errors.merge(error, 1, Integer::sum);
            } else if (!stopped) {
                sendNext(idle);
            }
        });
    }
}
