package io.muster.admin;

import com.google.rpc.QuotaFailure;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.transport.ErrorDetails;
import io.muster.support.DaemonThreads;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves WatchGroup and WatchCluster on one thread. All streams of a group share one feed, and nothing runs without a
 * stream.
 */
final class WatchCalls implements AutoCloseable {
    /** Per node, including the streams by which other nodes relay. */
    static final int MAX_STREAMS = 256;

    /** The changes within one tick become one message. */
    private static final long TICK_MILLIS = 200;

    private static final Logger LOG = LoggerFactory.getLogger(WatchCalls.class);

    private final ScheduledExecutorService thread = new ScheduledThreadPoolExecutor(
            1, DaemonThreads.named("admin-watch"), new ThreadPoolExecutor.DiscardPolicy());
    private final Semaphore permits = new Semaphore(MAX_STREAMS);
    private final Map<String, GroupFeed> groups = new HashMap<>();
    private final GroupSources sources;
    private final Supplier<CompletableFuture<AdminWire.ClusterStatusResponse>> status;
    private @Nullable ClusterFeed cluster;
    private boolean ticking;

    WatchCalls(GroupSources sources, Supplier<CompletableFuture<AdminWire.ClusterStatusResponse>> status) {
        this.sources = sources;
        this.status = status;
    }

    static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** @param forwarded whether another node relays this stream; it then ends with this node's leadership */
    void watchGroup(String groupId, boolean forwarded, ServerCallStreamObserver<AdminWire.WatchGroupResponse> stream) {
        register(
                stream,
                () -> groups.computeIfAbsent(groupId, id -> new GroupFeed(id, sources, this::execute))
                        .add(stream, forwarded),
                () -> groups.computeIfPresent(groupId, (id, feed) -> feed.remove(stream) ? null : feed));
    }

    void watchCluster(ServerCallStreamObserver<AdminWire.WatchClusterResponse> stream) {
        register(stream, () -> joinCluster(stream), () -> leaveCluster(stream));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    private void joinCluster(ServerCallStreamObserver<AdminWire.WatchClusterResponse> stream) {
        if (cluster == null) {
            cluster = new ClusterFeed(sources.shards(), status, this::execute);
        }
        cluster.add(stream);
    }

    private void leaveCluster(ServerCallStreamObserver<AdminWire.WatchClusterResponse> stream) {
        if (cluster != null && cluster.remove(stream)) {
            cluster = null;
        }
    }

    private void register(ServerCallStreamObserver<?> stream, Runnable join, Runnable leave) {
        if (!permits.tryAcquire()) {
            String limit = "a node serves at most " + MAX_STREAMS + " watches";
            QuotaFailure.Builder quota = QuotaFailure.newBuilder();
            quota.addViolationsBuilder().setSubject("watches").setDescription(limit);
            throw ErrorDetails.error(
                    Status.RESOURCE_EXHAUSTED.withDescription(limit), "TOO_MANY_WATCHES", quota.build());
        }
        // gRPC calls exactly one of the two handlers, and only after this method has returned.
        Runnable ended = () -> {
            execute(leave);
            permits.release();
        };
        stream.setOnCancelHandler(ended);
        stream.setOnCloseHandler(ended);
        execute(join);
        execute(this::scheduleTick);
    }

    private void scheduleTick() {
        if (!ticking && (cluster != null || !groups.isEmpty())) {
            ticking = true;
            var unused = thread.schedule(this::tick, TICK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void tick() {
        ticking = false;
        groups.values().forEach(feed -> runSafely(feed::tick));
        if (cluster != null) {
            runSafely(cluster::tick);
        }
        scheduleTick();
    }

    private void execute(Runnable task) {
        thread.execute(() -> runSafely(task));
    }

    private static void runSafely(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.warn("a watch could not be served", e);
        }
    }
}
