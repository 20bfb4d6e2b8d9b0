package io.muster.admin.steering;

import io.grpc.Status;
import io.muster.admin.call.AdminErrors;
import io.muster.admin.call.CallDeadlines;
import io.muster.admin.call.LeaderCalls;
import io.muster.admin.call.LocalGroups;
import io.muster.admin.call.MethodTable;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Answers the calls that preview, start, follow and control a seek.
 *
 * @param brokers reads the offsets for a preview in the way in which the seek itself will
 * @param thread takes the work on a snapshot off the shard's thread
 */
public record SeekCalls(LocalGroups groups, StartOffsets startOffsets, BrokerOperations brokers, Executor thread) {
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

    private CompletableFuture<SeekReport> seek(SeekGroupRequest request) {
        return begin(request, SeekArguments.position(request), SeekGuard.NONE);
    }

    /** A call of its own, because an older leader would ignore a new field. */
    private CompletableFuture<SeekReport> guardedSeek(GuardedSeekRequest request) {
        SeekGroupRequest seek = request.getSeek().toBuilder()
                .setGroupId(request.getGroupId())
                .setSetBy(request.getSetBy())
                .build();
        return begin(seek, SeekArguments.position(seek), SeekArguments.guard(request));
    }

    private CompletableFuture<SeekReport> skip(SkipRecordRequest request) {
        return begin(
                SeekArguments.asSeek(request),
                new SeekPosition(SeekPosition.Kind.SKIP, request.getOffset()),
                new SeekGuard(List.of(), request.getDropPreceding()));
    }

    private CompletableFuture<SeekReport> begin(SeekGroupRequest request, SeekPosition position, SeekGuard guard) {
        long timeoutMillis = CallDeadlines.remainingMillis(0);
        LongSupplier left = CallDeadlines.countdown(LeaderCalls.TIMEOUT_MILLIS);
        return snapshot(request.getGroupId()).thenCompose(leader -> {
            Group group = leader.snapshot().group();
            if (request.getExecute() && latestId(group).equals(Optional.of(request.getSeekId()))) {
                return CompletableFuture.completedFuture(report(leader));
            }
            BrokerOperation read = new BrokerOperation.ReadOffsets(
                    "",
                    SeekArguments.scope(request, group),
                    position.timestampMillis(),
                    false,
                    position.skippedOffset(),
                    searchMillis(position, timeoutMillis, left.getAsLong(), FIRST_COUNT_PERCENT),
                    false);
            return brokers.ask(group.id(), read)
                    .thenApply(SeekCalls::offsetsOf)
                    .thenComposeAsync(
                            offsets -> {
                                int searchMillis =
                                        searchMillis(position, timeoutMillis, left.getAsLong(), SECOND_COUNT_PERCENT);
                                SeekRequest seek = SeekArguments.request(
                                        request, position, guard, searchMillis, offsets.partitions());
                                return previewOrStart(request, seek, leader, offsets);
                            },
                            thread);
        });
    }

    /**
     * A skip counts before it starts and again after the fence, and goes on with what it has by then. Each count takes a part of the time
     * that is left, so that the caller sees the end.
     */
    private static int searchMillis(SeekPosition position, long timeoutMillis, long leftMillis, int countPercent) {
        if (position.kind() == SeekPosition.Kind.SKIP) {
            return (int) Math.max(1, Math.min(MAX_SEARCH_MILLIS, leftMillis / 100 * countPercent));
        }
        return position.kind() == SeekPosition.Kind.TIME ? (int) Math.min(MAX_SEARCH_MILLIS, timeoutMillis) : 0;
    }

    /** A seek that would fail or do nothing at the present offsets does not start, so it disturbs no member. */
    private CompletableFuture<SeekReport> previewOrStart(
            SeekGroupRequest request, SeekRequest seek, LeaderSnapshot leader, BrokerOutcome.OffsetsRead offsets) {
        OperatorCommand start = new OperatorCommand.StartSeek(request.getGroupId(), seek);
        LocalGroups.requireDone(leader.snapshot().dryRun(start), request.getGroupId());
        SeekPlan plan = SeekPlan.of(seek, offsets);
        if (plan.action() == SeekPlan.Action.REFUSE || (plan.action() == SeekPlan.Action.ASK && request.getExecute())) {
            throw refused(plan.text());
        }
        SeekReport preview = new SeekReports(leader).preview(seek, plan, offsets);
        if (!request.getExecute() || plan.action() == SeekPlan.Action.NOTHING) {
            return CompletableFuture.completedFuture(preview);
        }
        return change(start)
                .thenCombine(
                        startOffsets.atRiskAmong(leader.snapshot(), offsets.partitions()),
                        (status, atRisk) -> SeekReports.withExpectedWarnings(status, preview).toBuilder()
                                .addAllAtRiskOnFailure(atRisk)
                                .build());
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

    private CompletableFuture<SeekReport> control(ControlSeekRequest request) {
        ControlSeek.Action action = switch (request.getAction()) {
            case ACTION_FORCE -> ControlSeek.Action.FORCE;
            case ACTION_CANCEL -> ControlSeek.Action.CANCEL;
            case ACTION_UNSPECIFIED, UNRECOGNIZED ->
                throw AdminErrors.invalid("action", "say what to do with the seek");
        };
        return change(new ControlSeek(request.getGroupId(), request.getSeekId(), action, request.getSetBy()));
    }

    private CompletableFuture<SeekReport> change(OperatorCommand command) {
        return startOffsets
                .around(command, StartOffset.START_OFFSET_UNSPECIFIED)
                .thenCompose(done -> status(command.groupId())
                        .thenApply(report -> report.toBuilder()
                                .setUncommitted(done.getUncommitted())
                                .build()));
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
        return groups.snapshot(groupId).thenApplyAsync(SeekCalls::existing, thread);
    }

    private static LeaderSnapshot existing(LeaderSnapshot leader) {
        Group group = leader.snapshot().group();
        if (!group.exists()) {
            throw AdminErrors.notSteerable(group.id());
        }
        return leader;
    }

    private static RuntimeException refused(String sentence) {
        return AdminErrors.refusal("SEEK_REFUSED", sentence);
    }
}
