package io.muster.admin.steering;

import io.grpc.StatusRuntimeException;
import io.muster.admin.call.AdminErrors;
import io.muster.admin.call.LocalGroups;
import io.muster.admin.call.MethodTable;
import io.muster.admin.call.WorkLimit;
import io.muster.admin.report.ConstraintReport;
import io.muster.core.LeaderSnapshot;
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

/** Answers the calls that set, end and list a group's pauses and drains. */
public record ConstraintCalls(LocalGroups groups, StartOffsets startOffsets, WorkLimit limit) {
    public void addTo(MethodTable methods) {
        methods.addSigned(AdminServiceGrpc.getPauseGroupMethod(), this::pause)
                .addSigned(AdminServiceGrpc.getResumeGroupMethod(), this::resume)
                .addSigned(AdminServiceGrpc.getDrainMembersMethod(), this::drain)
                .addSigned(AdminServiceGrpc.getUndrainMembersMethod(), this::undrain)
                .addForGroup(AdminServiceGrpc.getListConstraintsMethod(), this::list);
    }

    private GroupResponse pause(AdminWire.PauseGroupRequest request) {
        return change(
                new OperatorCommand.Pause(
                        request.getGroupId(),
                        ConstraintCodec.decode(request.getScope()),
                        new ConstraintRequest(request.getSetBy(), request.getDurationMillis(), request.getNote())),
                request.getStartOffset());
    }

    private GroupResponse resume(AdminWire.ResumeGroupRequest request) {
        return change(
                new OperatorCommand.Resume(
                        request.getGroupId(), ConstraintCodec.decode(request.getScope()), request.getSetBy()),
                StartOffset.START_OFFSET_UNSPECIFIED);
    }

    private DrainMembersResponse drain(AdminWire.DrainMembersRequest request) {
        MemberSelector members = new MemberSelector(request.getMember(), request.getHost());
        ConstraintRequest terms =
                new ConstraintRequest(request.getSetBy(), request.getDurationMillis(), request.getNote());
        GroupResponse done =
                change(new OperatorCommand.Drain(request.getGroupId(), members, terms), request.getStartOffset());
        Group group = groups.snapshot(request.getGroupId()).snapshot().group();
        return limit.run(() -> drained(group, members, done));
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

    private GroupResponse undrain(AdminWire.UndrainMembersRequest request) {
        return change(
                new OperatorCommand.Undrain(
                        request.getGroupId(),
                        new MemberSelector(request.getMember(), request.getHost()),
                        request.getSetBy()),
                StartOffset.START_OFFSET_UNSPECIFIED);
    }

    private ListConstraintsResponse list(AdminWire.GroupRequest request) {
        LeaderSnapshot leader = groups.snapshot(request.getGroupId());
        return limit.run(() -> ConstraintReport.list(leader))
                .orElseThrow(() -> AdminErrors.notSteerable(request.getGroupId()));
    }

    private GroupResponse change(OperatorCommand command, StartOffset choice) {
        try {
            return startOffsets.around(command, choice);
        } catch (StatusRuntimeException e) {
            throw ErrorDetails.reasonOf(e).equals(GroupError.GROUP_ID_NOT_FOUND.name())
                    ? AdminErrors.notSteerable(command.groupId())
                    : e;
        }
    }
}
