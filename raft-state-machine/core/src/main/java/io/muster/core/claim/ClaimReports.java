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
record ClaimReports(GroupDraft draft, BrokerOperation operation, ClaimPhase before, Stage stage, long arrivedAtMillis)
        implements BrokerOutcome.Handler {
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
            outcome.accept(reports);
        }
        DeferredClaim.endIfOver(draft);
        return hadGap && !waits;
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

    @Override
    public void on(BrokerOutcome.Vacant vacant) {
        DeferredClaim.onVacant(draft, vacant.offsets());
    }

    /** The listed member may be our old one, whose identity can still commit, unless this is a first claim or it has left on purpose. */
    @Override
    public void on(BrokerOutcome.Locked locked) {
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

    @Override
    public void on(BrokerOutcome.Joined joined) {
        if (draft.group().claim() instanceof Claim.Held held && !joined.completes(held.identity())) {
            // The fence revokes the provisional identity, and shows whether others could have used the group.
            ClaimDraft.want(draft, Wanted.FENCE);
            return;
        }
        hold(new Claim.Held(joined.identity(), joined.sessionTimeoutMillis()));
        Upgrade.onClaimed(draft);
    }

    @Override
    public void on(BrokerOutcome.Fenced fenced) {
        hold(new Claim.Held(fenced.identity(), ((BrokerOperation.Fence) operation).sessionTimeoutMillis()));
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

    @Override
    public void on(BrokerOutcome.HeartbeatOk ok) {
        ClaimDraft.onSuccess(draft);
        if (draft.group().claim() instanceof Claim.Held held) {
            ClaimDraft.armHeartbeat(draft, held);
        }
    }

    /** If the group still has members, the claim left only for an offset deletion. If it does not exist, its first member never joined. */
    @Override
    public void on(BrokerOutcome.Left left) {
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
    @Override
    public void on(BrokerOutcome.Absent absent) {
        if (before == ClaimPhase.UNCLAIMED) {
            PoolOffsets.onDeleted(draft, topic -> true);
        }
        if (EarlyRelease.state(draft).awaitsRestart()) {
            EarlyRelease.onAbsent(draft);
        } else if (draft.group().exists()
                && before == ClaimPhase.UNCLAIMED
                && !draft.group().constraints().hasPauses()
                && !(Adoption.isRequested(draft.group()) && Adoption.holds(draft))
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

    @Override
    public void on(BrokerOutcome.Present present) {
        EarlyRelease.onChecked(draft, present);
        LeftoverClaim.onChecked(draft, present);
    }

    @Override
    public void on(BrokerOutcome.OwnedElsewhere answer) {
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

    @Override
    public void on(BrokerOutcome.Observed seen) {
        Upgrade.onObserved(draft, (BrokerOperation.AskGateways) operation, seen.group())
                .ifPresent(next -> ClaimDraft.start(draft, next));
    }

    @Override
    public void on(BrokerOutcome.Convertible found) {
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

    @Override
    public void on(BrokerOutcome.Lost lost) {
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

    /** No request waits for a check of the group's existence, and the release timer repeats it. */
    @Override
    public void on(BrokerOutcome.Unavailable unavailable) {
        if (operation instanceof BrokerOperation.Heartbeat) {
            ClaimDraft.onHeartbeatFailure(draft, unavailable.detail());
        } else if (operation instanceof BrokerOperation.AskGateways
                || operation instanceof BrokerOperation.ReadMembers) {
            onReadFailed(unavailable.detail());
        } else if (!(operation instanceof BrokerOperation.CheckExistence)) {
            onFailure(unavailable.detail(), before == ClaimPhase.LOCKED && !DeferredClaim.isServing(draft));
        }
    }

    @Override
    public void on(BrokerOutcome.OfSeek outcome) {
        throw new IllegalStateException(operation + " cannot end as " + outcome);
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
