package io.muster.admin.groups;

import io.muster.admin.call.AdminErrors;
import io.muster.admin.call.LeaderCalls;
import io.muster.admin.call.LocalGroups;
import io.muster.admin.call.MethodTable;
import io.muster.admin.call.WorkLimit;
import io.muster.admin.report.TopicDrift;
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

/** Answers the admin calls about the versions of a Streams group's topology. */
public record TopologyCalls(LocalGroups groups, LeaderCalls leaders, TopicDriftCalls drifts, WorkLimit limit) {
    public void addTo(MethodTable methods) {
        methods.add(AdminServiceGrpc.getDescribeTopologyMethod(), this::describe)
                .addForGroup(AdminServiceGrpc.getApproveTopologyMethod(), this::approve)
                .addForGroup(AdminServiceGrpc.getRollBackTopologyMethod(), this::rollBack);
    }

    /** Reads the versions at the group's leader. Needs the call's gRPC context. */
    GroupTopology describe(DescribeTopologyRequest request) {
        if (request.hasFromVersion() != request.hasToVersion()) {
            throw AdminErrors.invalid(
                    request.hasFromVersion() ? "to_version" : "from_version", "name two versions, or none");
        }
        return leaders.askForGroup(AdminServiceGrpc.getDescribeTopologyMethod(), request, this::describeHere);
    }

    private GroupTopology describeHere(DescribeTopologyRequest request) {
        GroupSnapshot snapshot = groups.snapshot(request.getGroupId()).snapshot();
        TopologyOverview overview = limit.run(() -> requireOverview(snapshot));
        if (request.hasFromVersion()) {
            requireVersion(overview, "from_version", request.getFromVersion());
            requireVersion(overview, "to_version", request.getToVersion());
            return limit.run(() ->
                    new TopologyReport(snapshot, overview).comparing(request.getFromVersion(), request.getToVersion()));
        }
        TopicDrift drift = drifts.of(snapshot);
        return limit.run(() -> new TopologyReport(snapshot, overview).withDrift(drift));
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
    private GroupResponse approve(ApproveTopologyRequest request) {
        if (!request.hasVersion()) {
            throw AdminErrors.invalid("version", "name the version to approve");
        }
        groups.submit(new OperatorCommand.ApproveTopology(request.getGroupId(), request.getVersion()));
        return GroupResponse.getDefaultInstance();
    }

    private RollBackTopologyResponse rollBack(RollBackTopologyRequest request) {
        OptionalInt named = request.hasVersion() ? OptionalInt.of(request.getVersion()) : OptionalInt.empty();
        groups.submit(new OperatorCommand.RollBackTopology(request.getGroupId(), named));
        try {
            GroupSnapshot snapshot = groups.snapshot(request.getGroupId()).snapshot();
            return limit.run(() -> outcome(requireOverview(snapshot)));
        } catch (RuntimeException _) {
            // The caller would repeat a failed call, and so go back by two versions.
            return RollBackTopologyResponse.getDefaultInstance();
        }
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
