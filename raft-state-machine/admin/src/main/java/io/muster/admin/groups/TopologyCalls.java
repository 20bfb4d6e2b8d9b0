package io.muster.admin.groups;

import io.grpc.Context;
import io.muster.admin.call.AdminErrors;
import io.muster.admin.call.CallDeadlines;
import io.muster.admin.call.LeaderCalls;
import io.muster.admin.call.LocalGroups;
import io.muster.admin.call.MethodTable;
import io.muster.admin.report.TopologyReport;
import io.muster.core.GroupSnapshot;
import io.muster.core.message.OperatorCommand;
import io.muster.core.state.HistoryMessages;
import io.muster.core.value.topology.TopologyVersion.State;
import io.muster.core.versions.TopologyOverview;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire.ApproveTopologyRequest;
import io.muster.rpc.proto.AdminWire.DescribeTopologyRequest;
import io.muster.rpc.proto.AdminWire.GroupResponse;
import io.muster.rpc.proto.AdminWire.GroupTopology;
import io.muster.rpc.proto.AdminWire.RollBackTopologyRequest;
import io.muster.rpc.proto.AdminWire.RollBackTopologyResponse;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Answers the admin calls about the versions of a Streams group's topology.
 *
 * @param thread compares topologies, which a shard's thread must not do for a reader
 */
public record TopologyCalls(LocalGroups groups, LeaderCalls leaders, TopicDriftCalls drifts, Executor thread) {
    public void addTo(MethodTable methods) {
        methods.add(AdminServiceGrpc.getDescribeTopologyMethod(), this::describe)
                .addForGroup(AdminServiceGrpc.getApproveTopologyMethod(), this::approve)
                .addForGroup(AdminServiceGrpc.getRollBackTopologyMethod(), this::rollBack);
    }

    /** Reads the versions at the group's leader. Needs the call's gRPC context. */
    CompletableFuture<GroupTopology> describe(DescribeTopologyRequest request) {
        if (request.hasFromVersion() != request.hasToVersion()) {
            throw AdminErrors.invalid(
                    request.hasFromVersion() ? "to_version" : "from_version", "name two versions, or none");
        }
        return leaders.askForGroup(
                AdminServiceGrpc.getDescribeTopologyMethod(),
                request,
                led -> groups.snapshot(led.getGroupId())
                        .thenComposeAsync(
                                leader -> report(led, leader.snapshot()),
                                Context.current().fixedContextExecutor(thread)));
    }

    private CompletableFuture<GroupTopology> report(DescribeTopologyRequest request, GroupSnapshot snapshot) {
        CallDeadlines.requireNotCancelled();
        TopologyOverview overview = requireOverview(snapshot);
        TopologyReport report = new TopologyReport(snapshot, overview);
        if (request.hasFromVersion()) {
            requireVersion(overview, "from_version", request.getFromVersion());
            requireVersion(overview, "to_version", request.getToVersion());
            return CompletableFuture.completedFuture(
                    report.comparing(request.getFromVersion(), request.getToVersion()));
        }
        return drifts.of(snapshot).thenApplyAsync(report::withDrift, thread);
    }

    private static void requireVersion(TopologyOverview overview, String field, int number) {
        if (overview.find(number).isEmpty()) {
            List<Integer> known = overview.versions().stream()
                    .map(entry -> entry.version().number())
                    .toList();
            throw AdminErrors.invalid(
                    field,
                    "The group has no version " + number + ". It remembers "
                            + (known.isEmpty() ? "none" : HistoryMessages.abbreviated(known)) + ".");
        }
    }

    /** Version 0 exists, so a request that names none must not mean it. */
    private CompletableFuture<GroupResponse> approve(ApproveTopologyRequest request) {
        if (!request.hasVersion()) {
            throw AdminErrors.invalid("version", "name the version to approve");
        }
        return groups.submit(new OperatorCommand.ApproveTopology(request.getGroupId(), request.getVersion()))
                .thenApply(done -> GroupResponse.getDefaultInstance());
    }

    private CompletableFuture<RollBackTopologyResponse> rollBack(RollBackTopologyRequest request) {
        OptionalInt named = request.hasVersion() ? OptionalInt.of(request.getVersion()) : OptionalInt.empty();
        return groups.submit(new OperatorCommand.RollBackTopology(request.getGroupId(), named))
                .thenCompose(done -> outcome(request.getGroupId()));
    }

    /** Never fails. The caller would repeat a failed call, and so go back by two versions. */
    private CompletableFuture<RollBackTopologyResponse> outcome(String groupId) {
        return groups.snapshot(groupId)
                .thenApplyAsync(leader -> outcome(requireOverview(leader.snapshot())), thread)
                .exceptionally(failure -> RollBackTopologyResponse.getDefaultInstance());
    }

    private static RollBackTopologyResponse outcome(TopologyOverview overview) {
        RollBackTopologyResponse.Builder response = RollBackTopologyResponse.newBuilder();
        overview.current().ifPresent(response::setCurrentVersion);
        overview.versions().stream()
                .filter(entry -> entry.version().state() == State.ROLLED_BACK && !overview.isApproved(entry))
                .forEach(entry -> response.addRolledBackVersions(entry.version().number()));
        return response.build();
    }

    static TopologyOverview requireOverview(GroupSnapshot snapshot) {
        return TopologyOverview.of(snapshot.group(), snapshot.context().config())
                .orElseThrow(() -> notFound(snapshot));
    }

    private static RuntimeException notFound(GroupSnapshot snapshot) {
        String groupId = snapshot.group().id();
        String reason = snapshot.group().typed().type().isPresent() ? " is not a streams group." : " not found.";
        return AdminErrors.groupNotFound(groupId, reason);
    }
}
