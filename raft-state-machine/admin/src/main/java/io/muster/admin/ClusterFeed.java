package io.muster.admin;

import io.grpc.stub.ServerCallStreamObserver;
import io.muster.admin.call.CallThreads;
import io.muster.admin.nodes.DoctorCalls;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.WatchClusterResponse;
import io.muster.session.LocalShards;
import io.muster.session.ShardLeadership;
import io.muster.support.Scheduler;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * Sends the cluster's status and diagnosis when they have changed. A silent node announces nothing, so the nodes are asked every second, and at once when this
 * node learns of another leader. Confined to the watch thread.
 */
final class ClusterFeed {
    private static final long POLL_INTERVAL_MILLIS = 1_000;

    private final WatchStreams<WatchClusterResponse> streams = new WatchStreams<>();
    private final LocalShards shards;
    private final DoctorCalls doctor;
    private final Executor thread;
    private final Future<?> ticks;
    private List<ShardLeadership> leaderships = List.of();
    private CompletableFuture<?> poll = CompletableFuture.completedFuture(true);
    private long polledMillis;

    ClusterFeed(LocalShards shards, DoctorCalls doctor, Scheduler scheduler) {
        this.shards = shards;
        this.doctor = doctor;
        this.thread = task -> scheduler.after(0, task);
        this.ticks = scheduler.every(WatchCalls.TICK_MILLIS, this::tick);
    }

    void add(ServerCallStreamObserver<WatchClusterResponse> stream) {
        streams.add(stream);
        tick();
    }

    /** Returns whether that was the last stream. The feed has then ended. */
    boolean remove(ServerCallStreamObserver<WatchClusterResponse> stream) {
        streams.remove(stream);
        if (streams.isEmpty()) {
            ticks.cancel(false);
        }
        return streams.isEmpty();
    }

    private void tick() {
        streams.tick(WatchCalls.nowMillis());
        List<ShardLeadership> current =
                IntStream.range(0, shards.count()).mapToObj(shards::leadership).toList();
        if (poll.isDone()
                && (!current.equals(leaderships) || WatchCalls.nowMillis() - polledMillis >= POLL_INTERVAL_MILLIS)) {
            leaderships = current;
            polledMillis = WatchCalls.nowMillis();
            poll = CallThreads.start(doctor::poll).thenAcceptAsync(this::publish, thread);
        }
    }

    private void publish(AdminWire.ClusterStatusResponse answer) {
        streams.publish(WatchClusterResponse.newBuilder().setStatus(answer).build(), WatchCalls.nowMillis());
    }
}
