package io.muster.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.grpc.Status;
import io.muster.admin.explain.ClassicExplanations;
import io.muster.admin.health.ClassicGroups;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.GroupExplanation;
import io.muster.rpc.proto.AdminWire.GroupLagResponse;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.rpc.proto.AdminWire.GroupType;
import io.muster.runtime.query.LeaderSnapshot;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Answers DescribeGroup and GroupLag, which cover a classic group on request. Needs the call's gRPC context. */
record HealthCalls(
        LeaderCalls leaders,
        LocalGroups groups,
        GroupCalls descriptions,
        TopologyCalls topologies,
        LagCalls lags,
        ClassicGroups classicGroups) {
    private static final long CLASSIC_TIMEOUT_MILLIS = 3_000;

    void addTo(MethodTable methods) {
        methods.add(AdminServiceGrpc.getDescribeGroupMethod(), this::describe)
                .add(AdminServiceGrpc.getGroupLagMethod(), this::lag);
    }

    /** The leader has the group's past. If it cannot reach the brokers, this node may. */
    CompletableFuture<GroupLagResponse> lag(GroupRequest request) {
        int shard = leaders.shardOf(request.getGroupId());
        boolean leads = leaders.shards().leadership(shard).here();
        return leaders.ask(AdminServiceGrpc.getGroupLagMethod(), shard, request, this::lagHere)
                .exceptionallyComposeAsync(
                        failure -> !leads && LagCalls.isUpstreamFailure(failure) && lags.knowsBrokers()
                                ? lagHere(request)
                                : failedFuture(failure),
                        CallDeadlines.sameCall());
    }

    /** Adds what is known of a classic group to the explanation of one that Muster does not have. */
    CompletableFuture<GroupExplanation> withClassic(GroupRequest request, GroupExplanation explanation) {
        if (!request.getIncludeClassic() || explanation.getType() != GroupType.GROUP_TYPE_UNSPECIFIED) {
            return completedFuture(explanation);
        }
        return describe(request)
                .handle((group, failure) -> failure == null && group.hasMigration()
                        ? ClassicExplanations.of(explanation, group)
                        : explanation);
    }

    private CompletableFuture<GroupLagResponse> lagHere(GroupRequest request) {
        return describe(request).thenComposeAsync(this::lagOf, CallDeadlines.sameCall());
    }

    /** Only the leader has the group's configs and its load. */
    private CompletableFuture<GroupLagResponse> lagOf(GroupDetails group) {
        CompletableFuture<Optional<LeaderSnapshot>> leader =
                lags.knowsBrokers() && group.getLeaderId().equals(descriptions.nodeId())
                        ? groups.snapshotIfLeader(group.getGroupId())
                        : completedFuture(Optional.empty());
        return leader.thenComposeAsync(
                found -> found.map(here -> lags.withLoad(group, here.snapshot(), topologies::describe))
                        .orElseGet(() -> lags.of(group, 0, topologies::describe)),
                CallDeadlines.sameCall());
    }

    private CompletableFuture<GroupDetails> describe(GroupRequest request) {
        return leaders.ask(
                AdminServiceGrpc.getDescribeGroupMethod(),
                leaders.shardOf(request.getGroupId()),
                request,
                led -> descriptions
                        .describe(led)
                        .exceptionallyComposeAsync(
                                failure -> led.getIncludeClassic() && isNotFound(failure)
                                        ? describeClassic(led.getGroupId(), failure)
                                        : failedFuture(failure),
                                CallDeadlines.sameCall()));
    }

    private static boolean isNotFound(Throwable failure) {
        return Status.fromThrowable(failure).getCode() == Status.Code.NOT_FOUND;
    }

    /** Whatever the brokers say, it stays true that Muster has no such group. */
    private CompletableFuture<GroupDetails> describeClassic(String groupId, Throwable notFound) {
        return groups.snapshot(groupId)
                .thenComposeAsync(classicGroups::find, classicGroups.thread())
                .orTimeout(CallDeadlines.partMillis(CLASSIC_TIMEOUT_MILLIS), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> Optional.empty())
                .thenApply(found -> found.orElseThrow(() -> AdminErrors.errorOf(notFound)).toBuilder()
                        .setShard(leaders.shardOf(groupId))
                        .setLeaderId(descriptions.nodeId())
                        .build());
    }
}
