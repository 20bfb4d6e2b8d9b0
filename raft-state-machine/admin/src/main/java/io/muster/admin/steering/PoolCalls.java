package io.muster.admin.steering;

import io.muster.admin.call.AbsentGroupRoom;
import io.muster.admin.call.AdminErrors;
import io.muster.admin.call.CallThreads;
import io.muster.admin.call.LocalGroups;
import io.muster.admin.call.MethodTable;
import io.muster.admin.call.WorkLimit;
import io.muster.admin.report.PoolReport;
import io.muster.core.LeaderSnapshot;
import io.muster.core.limit.ClientLimit;
import io.muster.core.limit.ClientText;
import io.muster.core.message.Command;
import io.muster.core.message.OperatorCommand;
import io.muster.core.value.load.UnitId;
import io.muster.core.value.steering.Pool;
import io.muster.core.value.steering.PoolChange;
import io.muster.rpc.Callers;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.wire.ConstraintCodec;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Answers the calls that set, delete and list a group's pools.
 *
 * @param descriptions describes a group, also one at the brokers
 * @param commits reads such a group's committed offsets
 */
public record PoolCalls(
        LocalGroups groups,
        StartOffsets startOffsets,
        AbsentGroupRoom room,
        Function<GroupRequest, GroupDetails> descriptions,
        Function<GroupRequest, SortedMap<UnitId, Long>> commits,
        WorkLimit limit) {
    public void addTo(MethodTable methods) {
        methods.add(
                        AdminServiceGrpc.getSetPoolMethod(),
                        request -> groups.leaders()
                                .askForGroup(AdminServiceGrpc.getSetPoolMethod(), signed(request), this::set))
                .addSigned(AdminServiceGrpc.getDeletePoolMethod(), this::delete)
                .addForGroup(
                        AdminServiceGrpc.getListPoolsMethod(),
                        (GroupRequest request) -> list(request.getGroupId()).build());
    }

    private static AdminWire.SetPoolRequest signed(AdminWire.SetPoolRequest request) {
        return request.toBuilder()
                .setSetBy(Callers.nameOf(request.getSetBy()))
                .setLimitedPrefix(
                        Callers.isLimited()
                                ? AbsentGroupRoom.prefixOf(request.getGroupId())
                                : request.getLimitedPrefix())
                .build();
    }

    private AdminWire.PoolsResponse set(AdminWire.SetPoolRequest request) {
        String groupId = request.getGroupId();
        ClientLimit.STRING_BYTES.refusal(ClientText.utf8Length(groupId)).ifPresent(tooLong -> {
            throw AdminErrors.invalid("group_id", tooLong);
        });
        PoolChange change = changeOf(request);
        Function<SortedMap<UnitId, Long>, Command> command =
                offsets -> new OperatorCommand.SetPool(groupId, change, request.getSetBy(), offsets);
        AdminWire.UncommittedPartitions report =
                startOffsets.before(command.apply(new TreeMap<>()), request.getStartOffset());
        room.submit(command.apply(committed(groupId)), request.getLimitedPrefix());
        return list(groupId).setUncommitted(report).build();
    }

    private static PoolChange changeOf(AdminWire.SetPoolRequest request) {
        double share = request.getSharePercent() * Pool.WHOLE / 100;
        if (!(Math.abs(share - Math.round(share)) < 1e-6 && share >= 0 && share <= Pool.WHOLE)) {
            throw AdminErrors.invalid("share_percent", "A share is from 0% to 100%, in steps of 0.01%.");
        }
        return new PoolChange(
                request.getName(),
                given(request.hasClientId(), request.getClientId()),
                given(request.hasInstanceId(), request.getInstanceId()),
                given(request.hasRack(), request.getRack()),
                given(request.hasHost(), request.getHost()),
                given(request.hasSharePercent(), (int) Math.round(share)),
                given(request.hasScope(), ConstraintCodec.decode(request.getScope())),
                given(request.hasStrict(), request.getStrict()),
                given(request.hasWarmUp(), request.getWarmUp()));
    }

    private static <T> Optional<T> given(boolean isGiven, T value) {
        return isGiven ? Optional.of(value) : Optional.empty();
    }

    /** A release must be taken back even while the brokers do not answer. The pool's seek then begins earlier than it had to. */
    private SortedMap<UnitId, Long> committed(String groupId) {
        try {
            return CallThreads.within(StartOffsets.timeoutMillis(), () -> commits.apply(ofAnyType(groupId)));
        } catch (RuntimeException _) {
            return new TreeMap<>();
        }
    }

    private static GroupRequest ofAnyType(String groupId) {
        return GroupRequest.newBuilder()
                .setGroupId(groupId)
                .setIncludeClassic(true)
                .build();
    }

    private AdminWire.PoolsResponse delete(AdminWire.DeletePoolRequest request) {
        AdminWire.GroupResponse done = startOffsets.around(
                new OperatorCommand.DeletePool(request.getGroupId(), request.getName(), request.getSetBy()),
                request.getStartOffset());
        return list(request.getGroupId()).setUncommitted(done.getUncommitted()).build();
    }

    private AdminWire.PoolsResponse.Builder list(String groupId) {
        LeaderSnapshot leader = groups.snapshot(groupId);
        AdminWire.PoolsResponse.Builder pools = limit.run(() -> PoolReport.list(leader));
        if (pools.getPoolsCount() > 0 && pools.getUnits() == 0) {
            try {
                PoolReport.bypassed(descriptions.apply(ofAnyType(groupId))).ifPresent(pools::addWarnings);
            } catch (RuntimeException _) {
                // The list can do without the warning.
            }
        }
        return pools;
    }
}
