package io.muster.admin;

import com.google.rpc.QuotaFailure;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.muster.admin.call.LeaderCalls;
import io.muster.admin.call.MethodTable;
import io.muster.admin.groups.GroupCalls;
import io.muster.admin.nodes.DoctorCalls;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.transport.ErrorDetails;
import io.muster.support.Scheduler;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Serves WatchGroup and WatchCluster on one thread. All streams of a group share one feed, and nothing runs without a
 * stream.
 */
final class WatchCalls {
    /** Per node, including the streams by which other nodes relay. */
    static final int MAX_STREAMS = 256;

    /** The changes within one tick become one message. */
    static final long TICK_MILLIS = 200;

    private final Semaphore permits = new Semaphore(MAX_STREAMS);
    private final Map<String, GroupFeed> feeds = new HashMap<>();

    private final DoctorCalls doctor;
    private final LeaderCalls leaders;
    private final GroupCalls groups;
    private final Scheduler thread;
    private @Nullable ClusterFeed cluster;

    WatchCalls(DoctorCalls doctor, LeaderCalls leaders, GroupCalls groups, Scheduler thread) {

        this.doctor = doctor;
        this.leaders = leaders;
        this.groups = groups;
        this.thread = thread;
    }

    void addTo(MethodTable methods) {
        methods.addStream(AdminServiceGrpc.getWatchGroupMethod(), this::watchGroup)
                .addStream(
                        AdminServiceGrpc.getWatchClusterMethod(),
                        (request, stream) -> register(stream, () -> joinCluster(stream), () -> leaveCluster(stream)));
    }

    static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** A stream that another node relays ends with this node's leadership. */
    private void watchGroup(
            AdminWire.GroupRequest request, ServerCallStreamObserver<AdminWire.WatchGroupResponse> stream) {
        String groupId = request.getGroupId();
        int shard = leaders.shardOf(groupId);
        boolean forwarded = LeaderCalls.isForwarded();
        register(
                stream,
                () -> feeds.computeIfAbsent(groupId, id -> new GroupFeed(id, shard, leaders, groups, thread))
                        .add(stream, forwarded),
                () -> feeds.computeIfPresent(groupId, (id, feed) -> feed.remove(stream) ? null : feed));
    }

    private void joinCluster(ServerCallStreamObserver<AdminWire.WatchClusterResponse> stream) {
        if (cluster == null) {
            cluster = new ClusterFeed(leaders.shards(), doctor, thread);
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
            thread.after(0, leave);
            permits.release();
        };
        stream.setOnCancelHandler(ended);
        stream.setOnCloseHandler(ended);
        thread.after(0, join);
    }
}
