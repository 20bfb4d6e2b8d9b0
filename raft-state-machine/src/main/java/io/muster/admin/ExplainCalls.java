package io.muster.admin;

import io.grpc.Status;
import io.muster.admin.explain.Explanations;
import io.muster.admin.explain.WhatIf;
import io.muster.core.value.GroupError;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.GroupExplanation;
import io.muster.rpc.proto.AdminWire.GroupLagResponse;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.rpc.proto.AdminWire.WhatIfRequest;
import io.muster.rpc.proto.AdminWire.WhatIfResponse;
import io.muster.rpc.transport.ErrorDetails;
import io.muster.runtime.query.LeaderSnapshot;
import io.muster.session.RefusalTable;
import io.muster.support.DaemonThreads;
import io.muster.wire.RefusalCodec;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Answers ExplainGroup, ListRefusals and WhatIf. A shard's thread only hands out a snapshot; the work is done on a thread of these calls. */
final class ExplainCalls implements AutoCloseable {
    private static final long LAG_TIMEOUT_MILLIS = 3_000;

    private final GroupSources groups;
    private final LeaderCalls leaders;
    private final RefusalTable refusals;
    private final Function<GroupRequest, CompletableFuture<GroupLagResponse>> lags;
    private final ExecutorService explainThread =
            Executors.newSingleThreadExecutor(DaemonThreads.named("admin-explain"));

    /** An assignor may take seconds. */
    private final ExecutorService assignorThread =
            Executors.newSingleThreadExecutor(DaemonThreads.named("admin-what-if"));

    ExplainCalls(
            GroupSources groups,
            LeaderCalls leaders,
            RefusalTable refusals,
            Function<GroupRequest, CompletableFuture<GroupLagResponse>> lags) {
        this.groups = groups;
        this.leaders = leaders;
        this.refusals = refusals;
        this.lags = lags;
    }

    CompletableFuture<GroupExplanation> explain(GroupRequest request) {
        CompletableFuture<GroupExplanation> ofLeader = leaders.ask(
                AdminServiceGrpc.getExplainGroupMethod(),
                groups.shardOf(request.getGroupId()),
                request,
                led -> withSnapshot(led.getGroupId(), Explanations::of, explainThread));
        return LeaderCalls.isForwarded(request)
                ? ofLeader
                : ofLeader.thenComposeAsync(explanation -> complete(request, explanation), CallDeadlines.sameCall());
    }

    private CompletableFuture<GroupExplanation> complete(GroupRequest request, GroupExplanation ofLeader) {
        GroupExplanation explanation =
                Explanations.withRefusals(ofLeader, refusals(request).getRefusalsList());
        if (explanation.getType() != AdminWire.GroupType.GROUP_TYPE_UNSPECIFIED) {
            return lags.apply(request)
                    .orTimeout(CallDeadlines.partMillis(LAG_TIMEOUT_MILLIS), TimeUnit.MILLISECONDS)
                    .handle((lag, failure) -> lag != null
                            ? Explanations.withLag(explanation, lag)
                            : explanation.toBuilder()
                                    .addGaps("The lag is unknown: "
                                            + Objects.requireNonNullElse(
                                                    Status.fromThrowable(failure)
                                                            .getDescription(),
                                                    "the brokers did not answer in time")
                                            + ".")
                                    .build());
        }
        if (explanation.getRebalancesCount() == 0 && explanation.getRefusalsCount() == 0) {
            throw notFound(request.getGroupId());
        }
        return CompletableFuture.completedFuture(explanation);
    }

    AdminWire.ListRefusalsResponse refusals(GroupRequest request) {
        return AdminWire.ListRefusalsResponse.newBuilder()
                .addAllRefusals(refusals.ofGroup(request.getGroupId(), System.currentTimeMillis()).stream()
                        .map(RefusalCodec::describe)
                        .toList())
                .build();
    }

    /** At the leader of the group's shard. */
    CompletableFuture<WhatIfResponse> whatIf(WhatIfRequest request) {
        return withSnapshot(
                request.getGroupId(),
                snapshot -> {
                    try {
                        return WhatIf.of(snapshot, request).orElseThrow(() -> notFound(request.getGroupId()));
                    } catch (WhatIf.InvalidWhatIfException e) {
                        throw AdminErrors.invalid(e.field(), String.valueOf(e.getMessage()));
                    }
                },
                assignorThread);
    }

    private <A> CompletableFuture<A> withSnapshot(String groupId, Function<LeaderSnapshot, A> work, Executor thread) {
        int shard = groups.shardOf(groupId);
        return groups.node()
                .leader(shard)
                .snapshot(groupId)
                .thenComposeAsync(
                        snapshot -> CallDeadlines.supply(
                                () -> work.apply(snapshot.orElseThrow(() -> LeaderCalls.noLeader(shard))), thread),
                        CallDeadlines.sameCall());
    }

    private static RuntimeException notFound(String groupId) {
        return ErrorDetails.error(
                Status.NOT_FOUND.withDescription("Group " + groupId + " not found."),
                GroupError.GROUP_ID_NOT_FOUND.name(),
                ErrorDetails.resource("group", groupId));
    }

    @Override
    public void close() {
        explainThread.shutdownNow();
        assignorThread.shutdownNow();
    }
}
