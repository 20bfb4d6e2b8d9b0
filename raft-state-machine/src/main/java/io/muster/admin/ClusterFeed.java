package io.muster.admin;

import io.grpc.stub.ServerCallStreamObserver;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.WatchClusterResponse;
import io.muster.session.LocalShards;
import io.muster.session.ShardLeadership;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Sends the cluster's status when it has changed. A silent node announces nothing, so the nodes are asked every second, and at once when this
 * node learns of another leader. Confined to the watch thread.
 */
final class ClusterFeed {
    private static final long POLL_INTERVAL_MILLIS = 1_000;

    private final WatchStreams<WatchClusterResponse> streams = new WatchStreams<>();
    private final LocalShards shards;
    private final Supplier<CompletableFuture<AdminWire.ClusterStatusResponse>> status;
    private final Executor thread;
    private List<ShardLeadership> leaderships = List.of();
    private CompletableFuture<?> poll = CompletableFuture.completedFuture(true);
    private long polledMillis;

    ClusterFeed(
            LocalShards shards, Supplier<CompletableFuture<AdminWire.ClusterStatusResponse>> status, Executor thread) {
        this.shards = shards;
        this.status = status;
        this.thread = thread;
    }

    void add(ServerCallStreamObserver<WatchClusterResponse> stream) {
        streams.add(stream);
        tick();
    }

    /** Returns whether that was the last stream. */
    boolean remove(ServerCallStreamObserver<WatchClusterResponse> stream) {
        streams.remove(stream);
        return streams.isEmpty();
    }

    void tick() {
        streams.tick(WatchCalls.nowMillis());
        List<ShardLeadership> current =
                IntStream.range(0, shards.count()).mapToObj(shards::leadership).toList();
        if (poll.isDone()
                && (!current.equals(leaderships) || WatchCalls.nowMillis() - polledMillis >= POLL_INTERVAL_MILLIS)) {
            leaderships = current;
            polledMillis = WatchCalls.nowMillis();
            poll = status.get().thenAcceptAsync(this::publish, thread);
        }
    }

    private void publish(AdminWire.ClusterStatusResponse answer) {
        streams.publish(WatchClusterResponse.newBuilder().setStatus(answer).build(), WatchCalls.nowMillis());
    }
}
