package io.muster.admin.steering;

import io.muster.admin.call.AdminErrors;
import io.muster.admin.call.LocalGroups;
import io.muster.admin.call.MethodTable;
import io.muster.admin.report.ConstraintReport;
import io.muster.core.group.MemberSelection;
import io.muster.core.message.OperatorCommand;
import io.muster.core.state.Group;
import io.muster.core.value.GroupError;
import io.muster.core.value.member.MemberOrigin;
import io.muster.core.value.member.MemberSelector;
import io.muster.core.value.steering.ConstraintRequest;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.DrainMembersResponse;
import io.muster.rpc.proto.AdminWire.GroupResponse;
import io.muster.rpc.proto.AdminWire.ListConstraintsResponse;
import io.muster.rpc.proto.AdminWire.StartOffset;
import io.muster.rpc.transport.ErrorDetails;
import io.muster.wire.ConstraintCodec;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Answers the calls that set, end and list a group's pauses and drains.
 *
 * @param thread takes the work on a snapshot off the shard's thread
 */
public record ConstraintCalls(LocalGroups groups, StartOffsets startOffsets, Executor thread) {
    public void addTo(MethodTable methods) {
        methods.addSigned(AdminServiceGrpc.getPauseGroupMethod(), this::pause)
                .addSigned(AdminServiceGrpc.getResumeGroupMethod(), this::resume)
                .addSigned(AdminServiceGrpc.getDrainMembersMethod(), this::drain)
                .addSigned(AdminServiceGrpc.getUndrainMembersMethod(), this::undrain)
                .addForGroup(AdminServiceGrpc.getListConstraintsMethod(), this::list);
    }

    private CompletableFuture<GroupResponse> pause(AdminWire.PauseGroupRequest request) {
        return change(
                new OperatorCommand.Pause(
                        request.getGroupId(),
                        ConstraintCodec.decode(request.getScope()),
                        new ConstraintRequest(request.getSetBy(), request.getDurationMillis(), request.getNote())),
                request.getStartOffset());
    }

    private CompletableFuture<GroupResponse> resume(AdminWire.ResumeGroupRequest request) {
        return change(
                new OperatorCommand.Resume(
                        request.getGroupId(), ConstraintCodec.decode(request.getScope()), request.getSetBy()),
                StartOffset.START_OFFSET_UNSPECIFIED);
    }

    private CompletableFuture<DrainMembersResponse> drain(AdminWire.DrainMembersRequest request) {
        MemberSelector members = new MemberSelector(request.getMember(), request.getHost());
        ConstraintRequest terms =
                new ConstraintRequest(request.getSetBy(), request.getDurationMillis(), request.getNote());
        return change(new OperatorCommand.Drain(request.getGroupId(), members, terms), request.getStartOffset())
                .thenCompose(done -> groups.snapshot(request.getGroupId())
                        .thenApplyAsync(leader -> drained(leader.snapshot().group(), members, done), thread));
    }

    private static DrainMembersResponse drained(Group group, MemberSelector members, GroupResponse done) {
        return DrainMembersResponse.newBuilder()
                .setUncommitted(done.getUncommitted())
                .addAllMemberIds(MemberSelection.find(group, members).stream()
                        .map(MemberOrigin::memberId)
                        .filter(group.constraints().draining()::contains)
                        .toList())
                .build();
    }

    private CompletableFuture<GroupResponse> undrain(AdminWire.UndrainMembersRequest request) {
        return change(
                new OperatorCommand.Undrain(
                        request.getGroupId(),
                        new MemberSelector(request.getMember(), request.getHost()),
                        request.getSetBy()),
                StartOffset.START_OFFSET_UNSPECIFIED);
    }

    private CompletableFuture<ListConstraintsResponse> list(AdminWire.GroupRequest request) {
        String groupId = request.getGroupId();
        return groups.snapshot(groupId)
                .thenApplyAsync(
                        leader -> ConstraintReport.list(leader).orElseThrow(() -> AdminErrors.notSteerable(groupId)),
                        thread);
    }

    private CompletableFuture<GroupResponse> change(OperatorCommand command, StartOffset choice) {
        return startOffsets.around(command, choice).exceptionally(failure -> {
            throw ErrorDetails.reasonOf(failure).equals(GroupError.GROUP_ID_NOT_FOUND.name())
                    ? AdminErrors.notSteerable(command.groupId())
                    : AdminErrors.errorOf(failure);
        });
    }
}
