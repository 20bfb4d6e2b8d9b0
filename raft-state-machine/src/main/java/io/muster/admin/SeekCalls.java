package io.muster.admin;

import io.grpc.Status;
import io.muster.admin.explain.SeekReports;
import io.muster.core.message.ClaimOperation;
import io.muster.core.message.ClaimOutcome;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupCommand.ControlSeek;
import io.muster.core.message.Response;
import io.muster.core.state.Group;
import io.muster.core.value.PartitionOffsets;
import io.muster.core.value.PartitionScope;
import io.muster.core.value.SeekPosition;
import io.muster.core.value.SeekRequest;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire.ControlSeekRequest;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.rpc.proto.AdminWire.SeekGroupRequest;
import io.muster.rpc.proto.AdminWire.SeekReport;
import io.muster.rpc.transport.ErrorDetails;
import io.muster.runtime.port.UpstreamClaims;
import io.muster.runtime.query.LeaderSnapshot;
import io.muster.session.LocalShards;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Answers the calls that preview, start, follow and control a seek.
 *
 * @param brokers reads the offsets for a preview in the way in which the seek itself will
 * @param thread takes the work on a snapshot off the shard's thread
 */
record SeekCalls(LocalShards shards, LocalNode node, LeaderCalls leaders, UpstreamClaims brokers, Executor thread) {
    void addTo(MethodTable methods) {
        methods.addSigned(AdminServiceGrpc.getSeekGroupMethod(), this::seek)
                .addSigned(AdminServiceGrpc.getControlSeekMethod(), this::control)
                .addForGroup(
                        AdminServiceGrpc.getGetSeekMethod(), (GroupRequest request) -> status(request.getGroupId()));
    }

    private CompletableFuture<SeekReport> seek(SeekGroupRequest request) {
        SeekPosition position = SeekArguments.position(request);
        return snapshot(request.getGroupId()).thenCompose(leader -> {
            Group group = leader.snapshot().group();
            if (request.getExecute() && latestId(group).equals(Optional.of(request.getSeekId()))) {
                return CompletableFuture.completedFuture(report(leader));
            }
            return read(group.id(), SeekArguments.scope(request, group), position)
                    .thenComposeAsync(offsets -> previewOrStart(request, position, leader, offsets), thread);
        });
    }

    /** A preview fails wherever the start would. */
    private CompletableFuture<SeekReport> previewOrStart(
            SeekGroupRequest request, SeekPosition position, LeaderSnapshot leader, List<PartitionOffsets> offsets) {
        position.obstacle(offsets).ifPresent(obstacle -> {
            throw refused(obstacle);
        });
        SeekRequest seek = SeekArguments.request(request, position, offsets);
        GroupCommand start = new GroupCommand.StartSeek(request.getGroupId(), seek);
        if (request.getExecute()) {
            return submit(start).thenCompose(done -> status(request.getGroupId()));
        }
        requireDone(leader.snapshot().dryRun(start), request.getGroupId());
        return CompletableFuture.completedFuture(new SeekReports(leader).preview(seek, offsets));
    }

    private CompletableFuture<List<PartitionOffsets>> read(
            String groupId, PartitionScope scope, SeekPosition position) {
        CompletableFuture<ClaimOutcome> outcome = new CompletableFuture<>();
        brokers.start(
                groupId,
                new ClaimOperation.ReadOffsets("", scope, position.timestampMillis(), false),
                outcome::complete);
        return outcome.thenApply(SeekCalls::offsetsOf);
    }

    private static List<PartitionOffsets> offsetsOf(ClaimOutcome outcome) {
        if (outcome instanceof ClaimOutcome.OffsetsRead read) {
            return read.partitions();
        }
        if (outcome instanceof ClaimOutcome.OffsetsRefused refusal) {
            throw refused(refusal.detail());
        }
        throw ErrorDetails.error(
                Status.UNAVAILABLE.withDescription(
                        "the offsets cannot be read: " + ((ClaimOutcome.Unavailable) outcome).detail()),
                "OFFSETS_UNAVAILABLE");
    }

    private CompletableFuture<SeekReport> control(ControlSeekRequest request) {
        ControlSeek.Action action = switch (request.getAction()) {
            case ACTION_FORCE -> ControlSeek.Action.FORCE;
            case ACTION_CANCEL -> ControlSeek.Action.CANCEL;
            case ACTION_UNSPECIFIED, UNRECOGNIZED ->
                throw AdminErrors.invalid("action", "say what to do with the seek");
        };
        return submit(new ControlSeek(request.getGroupId(), request.getSeekId(), action, request.getSetBy()))
                .thenCompose(done -> status(request.getGroupId()));
    }

    private CompletableFuture<SeekReport> status(String groupId) {
        return snapshot(groupId).thenApply(SeekCalls::report);
    }

    private static SeekReport report(LeaderSnapshot leader) {
        Group group = leader.snapshot().group();
        return new SeekReports(leader)
                .status(group.seek()
                        .orElseThrow(() -> ErrorDetails.error(
                                Status.NOT_FOUND.withDescription("Group " + group.id() + " has had no seek."),
                                "NO_SEEK",
                                ErrorDetails.resource("group", group.id()))));
    }

    private static Optional<String> latestId(Group group) {
        return group.seek().map(seek -> seek.request().id());
    }

    /** Completes on {@link #thread}, and fails unless the group exists. */
    private CompletableFuture<LeaderSnapshot> snapshot(String groupId) {
        int shard = leaders.shardOf(groupId);
        return node.leader(shard)
                .snapshot(groupId)
                .thenApplyAsync(found -> existing(found.orElseThrow(() -> LeaderCalls.noLeader(shard))), thread);
    }

    private static LeaderSnapshot existing(LeaderSnapshot leader) {
        Group group = leader.snapshot().group();
        if (!group.exists()) {
            throw AdminErrors.notSteerable(group.id());
        }
        return leader;
    }

    private CompletableFuture<Response> submit(GroupCommand command) {
        return shards.submit(command).thenApply(response -> requireDone(response, command.groupId()));
    }

    private static Response requireDone(Response response, String groupId) {
        return AdminErrors.requireDone(response, ErrorDetails.resource("group", groupId));
    }

    private static RuntimeException refused(String sentence) {
        return ErrorDetails.error(Status.FAILED_PRECONDITION.withDescription(sentence), "SEEK_REFUSED");
    }
}
