package io.muster.core.claim;

import io.muster.core.group.PoolOffsets;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.InternalCommand;
import io.muster.core.migration.Adoption;
import io.muster.core.migration.Upgrade;
import io.muster.core.state.ClaimFailures;
import io.muster.core.state.ClaimProgress;
import io.muster.core.state.ClaimProgress.FirstJoin.Stage;
import io.muster.core.state.ClaimProgress.Wanted;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.MemberConnections;
import io.muster.core.value.claim.Claim;
import io.muster.core.value.history.HistoryDetail;
import java.util.Optional;

/**
 * Applies the outcome of a broker operation to a group.
 *
 * @param before the claim's phase while the operation was under way
 * @param stage how far a first join had come
 */
record ClaimReports(GroupDraft draft, BrokerOperation operation, ClaimPhase before, Stage stage, long arrivedAtMillis) {
    /** How long the claim waits before it rejoins, unless the gateway reports earlier that the offsets are deleted. */
    static final long DELETION_WINDOW_MILLIS = 5_000;

    /** Returns whether the claim is held again after a gap in which other clients may have used the group, so that all members must go. */
    static boolean accept(GroupDraft draft, InternalCommand.BrokersAnswered report, long arrivedAtMillis) {
        BrokerOutcome outcome = report.outcome();
        ClaimReports reports = new ClaimReports(
                draft,
                report.operation(),
                ClaimPhase.of(draft),
                ClaimDraft.of(draft).firstJoin().stage(),
                arrivedAtMillis);
        if (report.operation() instanceof BrokerOperation.Prioritize
                && outcome instanceof BrokerOutcome.Joined provisional) {
            reports.onProvisional(provisional);
        }
        if (!Optional.of(report.operation()).equals(ClaimDraft.of(draft).operation())) {
            return false;
        }
        boolean hadGap = reports.showsGap(outcome);
        if (outcome.isFinal()) {
            ListedPartitions.onEnded(draft, report.operation(), outcome);
            ClaimDraft.change(draft, ClaimProgress::ended);
        }
        boolean waits = hadGap && draft.group().typed().members().all().stream().anyMatch(GroupMember::mayBeReading);
        if (waits) {
            reports.awaitRevocations();
        } else {
            reports.apply(outcome);
        }
        DeferredClaim.endIfOver(draft);
        return hadGap && !waits;
    }

    private void apply(BrokerOutcome outcome) {
        switch (outcome) {
            case BrokerOutcome.HeartbeatOk _ -> onHeartbeatOk();
            case BrokerOutcome.Vacant(var offsets) -> DeferredClaim.onVacant(draft, offsets);
            case BrokerOutcome.Locked locked -> onLocked(locked);
            case BrokerOutcome.Joined joined -> onJoined(joined);
            case BrokerOutcome.Fenced fenced ->
                hold(new Claim.Held(fenced.identity(), ((BrokerOperation.Fence) operation).sessionTimeoutMillis()));
            case BrokerOutcome.Left _ -> onLeft();
            case BrokerOutcome.Absent _ -> onAbsent();
            case BrokerOutcome.Present present -> onPresent(present);
            case BrokerOutcome.OwnedElsewhere answer -> onOwnedElsewhere(answer);
            case BrokerOutcome.Observed(var group) ->
                Upgrade.onObserved(draft, (BrokerOperation.AskGateways) operation, group)
                        .ifPresent(next -> ClaimDraft.start(draft, next));
            case BrokerOutcome.Convertible found -> onConvertible(found);
            case BrokerOutcome.Lost lost -> onLost(lost);
            case BrokerOutcome.Unavailable(var detail) -> onUnavailable(detail);
            case BrokerOutcome.OfSeek _ -> throw new IllegalStateException(operation + " cannot end as " + outcome);
        }
    }

    /** A removed member reads on until its next heartbeat. So the claim counts as lost, and is taken again, until no member reads. */
    private void awaitRevocations() {
        Upgrade.onClaimed(draft);
        draft.cancel(ClaimDraft.HEARTBEAT);
        lose("other clients may have used the group", true);
        ClaimDraft.onFailure(draft, "the members have yet to give up their partitions");
        ClaimDraft.want(draft, Wanted.JOIN);
    }

    private boolean showsGap(BrokerOutcome outcome) {
        if (!(outcome instanceof BrokerOutcome.Joined joined)) {
            return outcome instanceof BrokerOutcome.Fenced fenced
                    && operation instanceof BrokerOperation.Fence fence
                    && !fenced.continues(fence.replaced());
        }
        boolean upgrades = operation instanceof BrokerOperation.TakeOver;
        if (upgrades && Upgrade.wasInterrupted(draft, joined)) {
            return true;
        }
        return switch (before) {
            case EXPOSED -> true;
            // A failed try may have created the member that this one replaced.
            case LOST -> !joined.inPlace() || ClaimDraft.of(draft).failures().count() > 0;
            case JOINING, DEFERRED -> !upgrades && hasMembers() && !DeferredClaim.missedNothing(draft, joined);
            case LOCKED, SUSPENDED, UNCLAIMED, INHERITED, HELD, FENCING, LEAVING -> false;
        };
    }

    /** The listed member may be our old one, whose identity can still commit, unless this is a first claim or it has left on purpose. */
    private void onLocked(BrokerOutcome.Locked locked) {
        boolean isNewMember = switch (before) {
            case JOINING, DEFERRED -> !hasMembers() || Upgrade.isUnderWay(draft);
            case SUSPENDED -> true;
            case LOCKED, LOST, EXPOSED, UNCLAIMED, INHERITED, HELD, FENCING, LEAVING -> false;
        };
        if (isNewMember) {
            Admissions.reset(draft);
            DeferredClaim.onLocked(draft, locked.offsets());
        }
    }

    /**
     * The identity goes into the log before a commit carries it, so any later leader fences it. Without members the commit is a reset of
     * offsets. It waits for the join, because the claim would otherwise keep the brokers' own clients out after its response.
     */
    private void onProvisional(BrokerOutcome.Joined provisional) {
        if (before == ClaimPhase.DEFERRED
                && stage == Stage.PRIORITIZED
                && hasMembers()
                && !draft.group().typed().migration().isUnderWay()
                && DeferredClaim.missedNothing(draft, provisional)) {
            hold(new Claim.Held(provisional.identity(), provisional.sessionTimeoutMillis()));
        }
    }

    private void onJoined(BrokerOutcome.Joined joined) {
        if (draft.group().claim() instanceof Claim.Held held && !joined.completes(held.identity())) {
            // The fence revokes the provisional identity, and shows whether others could have used the group.
            ClaimDraft.want(draft, Wanted.FENCE);
            return;
        }
        hold(new Claim.Held(joined.identity(), joined.sessionTimeoutMillis()));
        Upgrade.onClaimed(draft);
    }

    private void hold(Claim.Held held) {
        draft.emit(new CommonRecord.ClaimSet(held));
        MemberConnections.setUnrecordedCommits(draft, false);
        Admissions.reset(draft);
        ClaimDraft.onSuccess(draft);
        ClaimDraft.want(draft, Wanted.NOTHING);
        ClaimDraft.change(draft, progress -> progress.withDeletion(Optional.empty()));
        ClaimDraft.armHeartbeat(draft, held);
    }

    private void onHeartbeatOk() {
        ClaimDraft.onSuccess(draft);
        if (draft.group().claim() instanceof Claim.Held held) {
            ClaimDraft.armHeartbeat(draft, held);
        }
    }

    /** If the group still has members, the claim left only for an offset deletion. If it does not exist, its first member never joined. */
    private void onLeft() {
        ClaimDraft.onSuccess(draft);
        ClaimDraft.wantOnly(draft, Wanted.NOTHING);
        draft.cancel(ClaimDraft.HEARTBEAT);
        if (!draft.group().exists()) {
            draft.delete("");
        } else if (hasMembers()) {
            draft.emit(new CommonRecord.ClaimSet(Claim.Lost.SUSPENDED));
            ClaimDraft.armRetry(draft, DELETION_WINDOW_MILLIS);
        } else {
            draft.emit(new CommonRecord.ClaimSet(
                    operation instanceof BrokerOperation.Leave leave
                            ? EarlyRelease.afterLeave(draft, leave.identity())
                            : new Claim.None()));
        }
        OffsetRetention.onLeft(draft);
    }

    /** Deletes the group, unless it has stopped only lately, a member wants to join by now, or a pause or an adoption waits for one. */
    private void onAbsent() {
        if (before == ClaimPhase.UNCLAIMED) {
            PoolOffsets.onDeleted(draft, topic -> true);
        }
        if (EarlyRelease.state(draft).awaitsRestart()) {
            EarlyRelease.onAbsent(draft);
        } else if (draft.group().exists()
                && before == ClaimPhase.UNCLAIMED
                && !draft.group().constraints().hasPauses()
                && !Adoption.isHeldOnRequest(draft)
                && !awaitsTopics()
                && ClaimDraft.of(draft).wanted() == Wanted.NOTHING) {
            draft.delete(HistoryDetail.of(HistoryDetail.Kind.OFFSETS_EXPIRED));
        }
    }

    /** A group also loses its offsets when its topic is created again. Its next start must not count as a first subscription. */
    private boolean awaitsTopics() {
        long keptMillis = draft.context().config().retention().historyMillis();
        return draft.group().typed().remembersSubscriptions()
                && draft.group().history().last().stream()
                        .anyMatch(last -> !draft.clock().hasPassedSince(last.atMillis(), keptMillis));
    }

    private void onPresent(BrokerOutcome.Present present) {
        EarlyRelease.onChecked(draft, present);
        LeftoverClaim.onChecked(draft, present);
    }

    private void onOwnedElsewhere(BrokerOutcome.OwnedElsewhere answer) {
        if (operation instanceof BrokerOperation.ReadMembers read && Adoption.isFirstReading(read.asked())) {
            return;
        }
        String detail = answer.detail();
        ClaimDraft.setFailures(
                draft,
                new ClaimFailures(
                        ClaimDraft.of(draft).failures().count(),
                        detail,
                        arrivedAtMillis,
                        Optional.of(answer.occupants()),
                        answer.cause(),
                        ClaimDraft.of(draft).failures().waiter()));
        ClassicOccupancy.onOccupied(draft);
        ClaimDraft.wantOnly(draft, Wanted.NOTHING);
        draft.cancel(ClaimDraft.HEARTBEAT);
        if (Upgrade.canBeGivenUp(draft)) {
            Upgrade.giveUp(draft, detail);
        } else if (hasMembers()) {
            lose(detail, true);
            ClaimDraft.onFailure(draft, detail);
        } else if (draft.group().exists() || before.hasIdentity()) {
            draft.delete("in use on the brokers: " + detail);
        }
    }

    private void onConvertible(BrokerOutcome.Convertible found) {
        Upgrade.Reading reading =
                Upgrade.onRead(draft, ((BrokerOperation.ReadMembers) operation).asked(), found.group());
        if (reading == Upgrade.Reading.STORED) {
            if (!hasMembers()) {
                ClaimDraft.setFailures(draft, ClaimFailures.NONE);
            }
            ClaimDraft.onSuccess(draft);
        } else if (reading == Upgrade.Reading.TOPICS_CHANGED) {
            onReadFailed("the members have changed their topics");
        }
    }

    private void onLost(BrokerOutcome.Lost lost) {
        if (DeferredClaim.isServing(draft) || (before == ClaimPhase.JOINING && hasMembers())) {
            // A late join of ours displaced this one. Recording a lost claim would skip the retry's check of the
            // offsets.
            onFailure(lost.detail(), false);
        } else if (operation instanceof BrokerOperation.Leave) {
            // The report of an earlier fence was lost. Fence again to get a valid identity, then leave with it.
            ClaimDraft.wantOnly(draft, Wanted.FENCE);
        } else if (operation instanceof BrokerOperation.Heartbeat && !lost.gone()) {
            // The likely cause is a late fence of ours. The next fence's generation shows whether others joined.
            ClaimDraft.want(draft, Wanted.FENCE);
        } else {
            draft.cancel(ClaimDraft.HEARTBEAT);
            ClaimDraft.want(draft, Wanted.NOTHING);
            if (hasMembers()) {
                lose(lost.detail(), lost.gone());
            } else if (draft.group().exists()) {
                draft.emit(new CommonRecord.ClaimSet(new Claim.None()));
            } else if (before.hasIdentity()) {
                draft.delete("");
            }
        }
    }

    private void onUnavailable(String detail) {
        switch (operation) {
            case BrokerOperation.Heartbeat _ -> ClaimDraft.onHeartbeatFailure(draft, detail);
            case BrokerOperation.AskGateways _, BrokerOperation.ReadMembers _ -> onReadFailed(detail);
            case BrokerOperation.Join _, BrokerOperation.TakeOver _, BrokerOperation.Fence _, BrokerOperation.Leave _ ->
                onFailure(detail, before == ClaimPhase.LOCKED && !DeferredClaim.isServing(draft));
            // No request waits for this check, and the release timer repeats it.
            case BrokerOperation.CheckExistence _ -> {}
            case BrokerOperation.Prioritize _,
                    BrokerOperation.ReadOffsets _,
                    BrokerOperation.SetOffsets _,
                    BrokerOperation.FenceProducer _ ->
                throw new IllegalStateException(operation + " is no step of the claim");
        }
    }

    /** The next try begins with a join, because the classic members may have left. */
    private void onReadFailed(String detail) {
        Upgrade.giveUpUnlessStored(draft, detail);
        ClaimDraft.setFailures(
                draft,
                ClaimFailures.NONE.withCount(ClaimDraft.of(draft).failures().count(), detail));
        ClaimDraft.onFailure(draft, detail);
    }

    /** A join, fence or leave has failed, and is repeated after a back-off. A join with a provisional identity is followed by a fence. */
    private void onFailure(String detail, boolean lostLock) {
        ClaimDraft.onFailure(draft, detail);
        if (operation instanceof BrokerOperation.Leave) {
            ClaimDraft.want(draft, Wanted.LEAVE);
        } else if (before.hasIdentity()) {
            ClaimDraft.want(draft, Wanted.FENCE);
        } else if (hasMembers()
                && draft.group().claim() instanceof Claim.Lost lost
                && lost.kind() == Claim.Lost.Kind.SUSPENDED) {
            // The claim cannot return at once, so others may join.
            lose(detail, false);
        } else if (hasMembers() && lostLock) {
            lose("upstream dropped the join before it was complete: " + detail, true);
        } else if (hasMembers() && stage != Stage.NONE && DeferredClaim.hasFailedTooOften(draft)) {
            // The broker has described the group in this try, so it is not away for others either.
            lose("the group could not be claimed: " + detail, true);
        }
    }

    private void lose(String detail, boolean open) {
        Claim.Lost lost = new Claim.Lost(detail, open || before == ClaimPhase.EXPOSED);
        if (!lost.equals(draft.group().claim())) {
            draft.emit(new CommonRecord.ClaimSet(lost));
        }
    }

    private boolean hasMembers() {
        return !draft.group().typed().isEmpty();
    }
}
