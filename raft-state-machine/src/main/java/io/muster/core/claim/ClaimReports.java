package io.muster.core.claim;

import io.muster.core.message.ClaimOperation;
import io.muster.core.message.ClaimOutcome;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.InternalCommand;
import io.muster.core.migration.Upgrade;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.LeaderMemory.ClaimFailures;
import io.muster.core.state.LeaderMemory.ClaimProgress.Wanted;
import io.muster.core.state.LeaderMemory.FirstJoin.Stage;
import io.muster.core.value.Claim;
import io.muster.core.value.ClaimIdentity;
import java.util.Optional;

/** Applies the outcomes of claim operations to a group. */
final class ClaimReports {
    /** How long the claim waits before it rejoins, unless the gateway reports earlier that the offsets are deleted. */
    static final long DELETION_WINDOW_MILLIS = 5_000;

    /** The reason recorded when the claim leaves briefly on purpose. */
    private static final String SUSPENDED = "stepped aside while offsets are deleted";

    private ClaimReports() {}

    /** Returns whether the claim is held again after a gap in which other clients may have used the group. */
    static boolean accept(GroupDraft draft, InternalCommand.ClaimReported report, long arrivedAtMillis) {
        if (!Optional.of(report.operation()).equals(ClaimDraft.of(draft).operation())) {
            return false;
        }
        boolean wasOpen = stoodOpen(draft, report.operation(), report.outcome());
        take(draft, report, arrivedAtMillis);
        DeferredClaim.endIfOver(draft);
        return wasOpen;
    }

    private static boolean stoodOpen(GroupDraft draft, ClaimOperation operation, ClaimOutcome outcome) {
        Claim before = draft.group().claim();
        boolean known = before instanceof Claim.Lost lost && lost.open();
        if (outcome instanceof ClaimOutcome.Joined joined) {
            boolean inPlace = joined.inPlace() && isFirstTry(draft);

            boolean missedCommits = operation instanceof ClaimOperation.TakeOver
                    ? Upgrade.wasInterrupted(draft, joined)
                    : cameWithoutLock(draft) && !DeferredClaim.missedNothing(draft, joined);
            boolean lostMeanwhile = before instanceof Claim.Lost && !isSuspended(before) && !inPlace;
            return known || missedCommits || lostMeanwhile;
        }
        return outcome instanceof ClaimOutcome.Fenced fenced
                && operation instanceof ClaimOperation.Fence fence
                && !fenced.continues(fence.replaced());
    }

    /** Whether no earlier try has failed. A failed one may have created the member that this one replaced. */
    private static boolean isFirstTry(GroupDraft draft) {
        return ClaimDraft.of(draft).failures().count() == 0;
    }

    /** Whether members joined without this leader's lock: the group was found vacant, or an earlier leader's join never finished. */
    private static boolean cameWithoutLock(GroupDraft draft) {
        return draft.group().claim() instanceof Claim.None
                && hasMembers(draft)
                && !ClaimDraft.of(draft).locked();
    }

    private static boolean isSuspended(Claim claim) {
        return claim instanceof Claim.Lost lost && lost.detail().equals(SUSPENDED);
    }

    private static void take(GroupDraft draft, InternalCommand.ClaimReported report, long arrivedAtMillis) {
        ClaimOutcome outcome = report.outcome();
        if (outcome instanceof ClaimOutcome.Locked) {
            locked(draft);
            return;
        }
        if (outcome instanceof ClaimOutcome.Vacant vacant) {
            DeferredClaim.onVacant(draft, vacant.offsets());
            return;
        }
        boolean wasLocked = ClaimDraft.of(draft).locked();
        boolean servedWithoutLock = DeferredClaim.isServing(draft) || cameWithoutLock(draft);
        ClaimDraft.change(draft, progress -> progress.ended());
        ListedPartitions.onEnded(draft, report.operation(), outcome);
        if (outcome instanceof ClaimOutcome.Joined joined) {
            held(draft, joined.identity(), joined.sessionTimeoutMillis());
            Upgrade.onClaimed(draft);
        } else if (outcome instanceof ClaimOutcome.Observed seen
                && report.operation() instanceof ClaimOperation.AskGateways asked) {
            Upgrade.onObserved(draft, asked, seen.group()).ifPresent(next -> ClaimDraft.start(draft, next));
        } else if (outcome instanceof ClaimOutcome.Convertible found
                && report.operation() instanceof ClaimOperation.ReadMembers read) {
            onRead(draft, Upgrade.onRead(draft, read.asked(), found.group()));
        } else if (outcome instanceof ClaimOutcome.Fenced fenced) {
            held(draft, fenced.identity(), sessionTimeoutMillis(draft, report.operation()));
        } else if (outcome instanceof ClaimOutcome.HeartbeatOk) {
            beat(draft);
        } else if (outcome instanceof ClaimOutcome.Left) {
            left(draft);
        } else if (outcome instanceof ClaimOutcome.Absent) {
            absent(draft);
        } else if (outcome instanceof ClaimOutcome.OwnedElsewhere elsewhere) {
            ownedElsewhere(draft, elsewhere, arrivedAtMillis);
        } else if (outcome instanceof ClaimOutcome.Lost lost && servedWithoutLock) {
            // A late join of ours displaced this one. Recording a lost claim would skip the retry's check of the
            // offsets.
            unavailable(draft, report.operation(), lost.detail(), false);
        } else if (outcome instanceof ClaimOutcome.Lost lost) {
            lost(draft, report.operation(), lost);
        } else if (outcome instanceof ClaimOutcome.Unavailable unavailable) {
            unavailable(draft, report.operation(), unavailable.detail(), wasLocked);
        } else if (!(outcome instanceof ClaimOutcome.Present)) {
            throw new IllegalStateException("unknown claim outcome: " + outcome);
        }
    }

    private static void onRead(GroupDraft draft, Upgrade.Reading reading) {
        if (reading == Upgrade.Reading.STORED) {
            ClaimDraft.onSuccess(draft);
        } else if (reading == Upgrade.Reading.TOPICS_CHANGED) {
            onReadFailed(draft, "the members have changed their topics");
        }
    }

    /** The next try begins with a join, because the classic members may have left. */
    private static void onReadFailed(GroupDraft draft, String detail) {
        Upgrade.giveUpUnlessStored(draft, detail);
        ClaimDraft.change(
                draft,
                progress -> progress.withFailures(
                        ClaimFailures.NONE.withCount(progress.failures().count(), detail)));
        ClaimDraft.onFailure(draft, detail);
    }

    private static void locked(GroupDraft draft) {
        // The listed member proves a new lock only for a first claim, or after a suspension.
        // Otherwise it may be our old member, whose identity can still commit.
        Claim claim = draft.group().claim();
        if ((claim instanceof Claim.None && (!hasMembers(draft) || Upgrade.isUnderWay(draft))) || isSuspended(claim)) {
            Admissions.reset(draft);
            ClaimDraft.change(
                    draft,
                    progress -> progress.withFirstJoin(progress.firstJoin().at(Stage.LOCKED)));
        }
    }

    private static void held(GroupDraft draft, ClaimIdentity identity, int sessionTimeoutMillis) {
        Claim.Held held = new Claim.Held(identity, sessionTimeoutMillis);
        draft.emit(new CommonRecord.ClaimSet(held));
        Admissions.reset(draft);
        ClaimDraft.onSuccess(draft);
        if (ClaimDraft.of(draft).wanted() != Wanted.LEAVE) {
            ClaimDraft.wantNothing(draft);
        }
        ClaimDraft.change(draft, progress -> progress.withDeletion(Optional.empty()));
        ClaimDraft.armHeartbeat(draft, held);
    }

    private static int sessionTimeoutMillis(GroupDraft draft, ClaimOperation operation) {
        return operation instanceof ClaimOperation.Fence fence
                ? fence.sessionTimeoutMillis()
                : draft.context().config().retention().claimSessionTimeoutMillis();
    }

    private static void beat(GroupDraft draft) {
        ClaimDraft.onSuccess(draft);
        if (draft.group().claim() instanceof Claim.Held held) {
            ClaimDraft.armHeartbeat(draft, held);
        }
    }

    /** If the group still has members, the claim left only for an offset deletion. If it does not exist, its first member never joined. */
    private static void left(GroupDraft draft) {
        ClaimDraft.onSuccess(draft);
        ClaimDraft.wantNothing(draft);
        ClaimDraft.cancelHeartbeat(draft);
        OffsetRetention.onLeft(draft);
        if (!draft.group().exists()) {
            draft.delete("");
        } else if (hasMembers(draft)) {
            draft.emit(new CommonRecord.ClaimSet(new Claim.Lost(SUSPENDED, false)));
            ClaimDraft.armRetry(draft, DELETION_WINDOW_MILLIS);
        } else {
            draft.emit(new CommonRecord.ClaimSet(new Claim.None()));
        }
    }

    /** Deletes the group, unless a member has joined meanwhile. */
    private static void absent(GroupDraft draft) {
        boolean claimed = draft.group().claim() instanceof Claim.Held;
        if (draft.group().exists()
                && !claimed
                && !hasMembers(draft)
                && ClaimDraft.of(draft).wanted() == Wanted.NOTHING) {
            draft.delete("empty, and the brokers keep no offsets of it any more");
        }
    }

    private static void ownedElsewhere(GroupDraft draft, ClaimOutcome.OwnedElsewhere answer, long atMillis) {
        String detail = answer.detail();
        ClaimDraft.onOccupied(draft, answer, atMillis);
        ClaimDraft.wantNothing(draft);
        ClaimDraft.cancelHeartbeat(draft);
        if (Upgrade.canBeGivenUp(draft)) {
            Upgrade.giveUp(draft, detail);
        } else if (hasMembers(draft)) {
            lose(draft, detail, true);
            ClaimDraft.onFailure(draft, detail);
        } else if (draft.group().exists() || draft.group().claim() instanceof Claim.Held) {
            draft.delete("in use on the brokers: " + detail);
        }
    }

    private static void lost(GroupDraft draft, ClaimOperation operation, ClaimOutcome.Lost lost) {
        if (operation instanceof ClaimOperation.Leave) {
            // The report of an earlier fence was lost. Fence again to get a valid identity, then leave with it.
            ClaimDraft.change(draft, progress -> progress.wanting(Wanted.FENCE));
            return;
        }
        if (operation instanceof ClaimOperation.Heartbeat && !lost.gone()) {
            // The likely cause is a late fence of ours. The next fence's generation shows whether others joined.
            ClaimDraft.want(draft, Wanted.FENCE);
            return;
        }
        ClaimDraft.cancelHeartbeat(draft);
        if (ClaimDraft.of(draft).wanted() != Wanted.LEAVE) {
            ClaimDraft.wantNothing(draft);
        }
        if (hasMembers(draft)) {
            lose(draft, lost.detail(), lost.gone());
        } else if (draft.group().exists()) {
            draft.emit(new CommonRecord.ClaimSet(new Claim.None()));
        } else if (draft.group().claim() instanceof Claim.Held) {
            draft.delete("");
        }
    }

    private static void unavailable(GroupDraft draft, ClaimOperation operation, String detail, boolean wasLocked) {
        if (operation instanceof ClaimOperation.Heartbeat) {
            ClaimDraft.onHeartbeatFailure(draft, detail);
            return;
        }
        if (operation instanceof ClaimOperation.CheckExistence) {
            // No request waits for the check, and the timer repeats it.
            return;
        }
        if (operation instanceof ClaimOperation.AskGateways || operation instanceof ClaimOperation.ReadMembers) {
            onReadFailed(draft, detail);
            return;
        }
        ClaimDraft.onFailure(draft, detail);
        if (operation instanceof ClaimOperation.Fence) {
            ClaimDraft.want(draft, Wanted.FENCE);
        } else if (operation instanceof ClaimOperation.Leave) {
            ClaimDraft.want(draft, Wanted.LEAVE);
        } else if (hasMembers(draft) && isSuspended(draft.group().claim())) {
            // The claim cannot return at once, so others may join.
            lose(draft, detail, false);
        } else if (wasLocked && hasMembers(draft)) {
            lose(draft, "upstream dropped the join before it was complete: " + detail, true);
        } else if (DeferredClaim.hasFailedTooOften(draft) && hasMembers(draft)) {
            lose(draft, "the group could not be claimed: " + detail, true);
        }
    }

    private static void lose(GroupDraft draft, String detail, boolean open) {
        Claim before = draft.group().claim();
        boolean wasOpen = before instanceof Claim.Lost old && old.open();
        Claim.Lost lost = new Claim.Lost(detail, open || wasOpen);
        if (!lost.equals(before)) {
            draft.emit(new CommonRecord.ClaimSet(lost));
        }
    }

    private static boolean hasMembers(GroupDraft draft) {
        return !draft.group().typed().isEmpty();
    }
}
