package io.muster.admin.steering;

import static io.muster.admin.call.CallThreads.await;

import io.grpc.Status;
import io.muster.admin.call.AdminErrors;
import io.muster.admin.call.CallDeadlines;
import io.muster.admin.call.CallThreads;
import io.muster.admin.call.LeaderCalls;
import io.muster.admin.call.LocalGroups;
import io.muster.admin.call.MethodTable;
import io.muster.admin.call.WorkLimit;
import io.muster.admin.report.SeekReports;
import io.muster.core.LeaderSnapshot;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.OperatorCommand.ControlSeek;
import io.muster.core.seek.SeekPlan;
import io.muster.core.state.Group;
import io.muster.core.value.steering.SeekGuard;
import io.muster.core.value.steering.SeekPosition;
import io.muster.core.value.steering.SeekRequest;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire.ControlSeekRequest;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.rpc.proto.AdminWire.GuardedSeekRequest;
import io.muster.rpc.proto.AdminWire.SeekGroupRequest;
import io.muster.rpc.proto.AdminWire.SeekReport;
import io.muster.rpc.proto.AdminWire.SkipRecordRequest;
import io.muster.rpc.proto.AdminWire.StartOffset;
import io.muster.rpc.transport.ErrorDetails;
import io.muster.runtime.port.BrokerOperations;
import java.util.List;
import java.util.Optional;

/**
 * Answers the calls that preview, start, follow and control a seek.
 *
 * @param brokers reads the offsets for a preview in the way in which the seek itself will
 */
public record SeekCalls(LocalGroups groups, StartOffsets startOffsets, BrokerOperations brokers, WorkLimit limit) {
    private static final long MAX_SEARCH_MILLIS = 300_000;
    private static final int FIRST_COUNT_PERCENT = 75;
    private static final int SECOND_COUNT_PERCENT = 50;

    public void addTo(MethodTable methods) {
        methods.addSigned(AdminServiceGrpc.getSeekGroupMethod(), this::seek)
                .addSigned(AdminServiceGrpc.getGuardedSeekMethod(), this::guardedSeek)
                .addSigned(AdminServiceGrpc.getSkipRecordMethod(), this::skip)
                .addSigned(AdminServiceGrpc.getControlSeekMethod(), this::control)
                .addForGroup(
                        AdminServiceGrpc.getGetSeekMethod(), (GroupRequest request) -> status(request.getGroupId()));
    }

    private SeekReport seek(SeekGroupRequest request) {
        return begin(request, SeekArguments.position(request), SeekGuard.NONE);
    }

    private SeekReport guardedSeek(GuardedSeekRequest request) {
        SeekGroupRequest seek = request.getSeek().toBuilder()
                .setGroupId(request.getGroupId())
                .setSetBy(request.getSetBy())
                .build();
        return begin(seek, SeekArguments.position(seek), SeekArguments.guard(request));
    }

    private SeekReport skip(SkipRecordRequest request) {
        return begin(
                SeekArguments.asSeek(request),
                new SeekPosition(SeekPosition.Kind.SKIP, request.getOffset()),
                new SeekGuard(List.of(), request.getDropPreceding()));
    }

    private SeekReport begin(SeekGroupRequest request, SeekPosition position, SeekGuard guard) {
        long timeoutMillis = CallDeadlines.remainingMillis(0);
        LeaderSnapshot leader = existing(request.getGroupId());
        Group group = leader.snapshot().group();
        if (request.getExecute() && latestId(group).equals(Optional.of(request.getSeekId()))) {
            return limit.run(() -> report(leader));
        }
        BrokerOperation read = new BrokerOperation.ReadOffsets(
                "",
                limit.run(() -> SeekArguments.scope(request, group)),
                position.timestampMillis(),
                false,
                position.skippedOffset(),
                searchMillis(position, timeoutMillis, FIRST_COUNT_PERCENT),
                false);
        BrokerOutcome.OffsetsRead offsets = offsetsOf(await(brokers.ask(group.id(), read)));
        int searchMillis = searchMillis(position, timeoutMillis, SECOND_COUNT_PERCENT);
        SeekRequest seek =
                limit.run(() -> SeekArguments.request(request, position, guard, searchMillis, offsets.partitions()));
        return previewOrStart(request, seek, leader, offsets);
    }

    /**
     * A skip counts before it starts and again after the fence, and goes on with what it has by then. Each count takes a part of the time
     * that is left, so that the caller sees the end.
     */
    private static int searchMillis(SeekPosition position, long timeoutMillis, int countPercent) {
        if (position.kind() == SeekPosition.Kind.SKIP) {
            long leftMillis = CallDeadlines.remainingMillis(LeaderCalls.TIMEOUT_MILLIS);
            return (int) Math.clamp(leftMillis / 100 * countPercent, 1, MAX_SEARCH_MILLIS);
        }
        return position.kind() == SeekPosition.Kind.TIME ? (int) Math.min(MAX_SEARCH_MILLIS, timeoutMillis) : 0;
    }

    /** A seek that would fail or do nothing at the present offsets does not start, so it disturbs no member. */
    private SeekReport previewOrStart(
            SeekGroupRequest request, SeekRequest seek, LeaderSnapshot leader, BrokerOutcome.OffsetsRead offsets) {
        OperatorCommand start = new OperatorCommand.StartSeek(request.getGroupId(), seek);
        SeekPlan plan = limit.run(() -> {
            LocalGroups.requireDone(leader.snapshot().dryRun(start), request.getGroupId());
            return SeekPlan.of(seek, offsets);
        });
        if (plan.action() == SeekPlan.Action.REFUSE || (plan.action() == SeekPlan.Action.ASK && request.getExecute())) {
            throw refused(plan.text());
        }
        SeekReport preview = limit.run(() -> new SeekReports(leader).preview(seek, plan, offsets));
        if (!request.getExecute() || plan.action() == SeekPlan.Action.NOTHING) {
            return preview;
        }
        var atRisk = CallThreads.start(() -> startOffsets.atRiskAmong(leader.snapshot(), offsets.partitions()));
        return SeekReports.withExpectedWarnings(change(start), preview).toBuilder()
                .addAllAtRiskOnFailure(await(atRisk))
                .build();
    }

    private static BrokerOutcome.OffsetsRead offsetsOf(BrokerOutcome outcome) {
        if (outcome instanceof BrokerOutcome.OffsetsRead read) {
            return read;
        }
        if (outcome instanceof BrokerOutcome.OffsetsRefused refusal) {
            throw refused(refusal.detail());
        }
        throw ErrorDetails.error(
                Status.UNAVAILABLE.withDescription(
                        "the offsets cannot be read: " + ((BrokerOutcome.Unavailable) outcome).detail()),
                "OFFSETS_UNAVAILABLE");
    }

    private SeekReport control(ControlSeekRequest request) {
        ControlSeek.Action action = switch (request.getAction()) {
            case ACTION_FORCE -> ControlSeek.Action.FORCE;
            case ACTION_CANCEL -> ControlSeek.Action.CANCEL;
            case ACTION_UNSPECIFIED, UNRECOGNIZED ->
                throw AdminErrors.invalid("action", "say what to do with the seek");
        };
        return change(new ControlSeek(request.getGroupId(), request.getSeekId(), action, request.getSetBy()));
    }

    private SeekReport change(OperatorCommand command) {
        var uncommitted = startOffsets
                .around(command, StartOffset.START_OFFSET_UNSPECIFIED)
                .getUncommitted();
        return status(command.groupId()).toBuilder().setUncommitted(uncommitted).build();
    }

    private SeekReport status(String groupId) {
        LeaderSnapshot leader = existing(groupId);
        return limit.run(() -> report(leader));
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

    private LeaderSnapshot existing(String groupId) {
        LeaderSnapshot leader = groups.snapshot(groupId);
        if (!leader.snapshot().group().exists()) {
            throw AdminErrors.notSteerable(groupId);
        }
        return leader;
    }

    private static RuntimeException refused(String sentence) {
        return AdminErrors.refusal("SEEK_REFUSED", sentence);
    }
}
