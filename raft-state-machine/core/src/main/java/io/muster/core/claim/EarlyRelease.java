package io.muster.core.claim;

import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.CommonRecord;
import io.muster.core.state.ClaimProgress.Wanted;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.LeaderMemory;
import io.muster.core.value.CoordinatorConfig.Retention;
import io.muster.core.value.claim.Claim;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.OffsetsDigest;
import io.muster.core.value.history.HistoryEntry;

/**
 * Lets the claim leave a stopped group before {@code emptyGroupRelease} is over, so that tools can write offsets at the brokers. The
 * brokers count the offsets' retention from that moment. So a brief claim restarts it once that time is over, unless somebody uses
 * the group at the brokers. The log keeps what is still to do, in {@link Claim.None}.
 */
final class EarlyRelease {
    private static final long MIN_DELAY_MILLIS = 1_000;

    /** The offsets are read so long after the last change through a gateway, which has then reached the broker. */
    private static final long READ_DELAY_MILLIS = 5_000;

    private EarlyRelease() {}

    /** How long the claim stays in the empty group from now on. A new leader goes on where the last one stopped. */
    static long holdMillis(GroupDraft draft) {
        Retention retention = retention(draft);
        return isEnabled(draft)
                ? Math.max(MIN_DELAY_MILLIS, retention.emptyGroupHoldMillis() - unusedMillis(draft))
                : retention.emptyGroupReleaseMillis();
    }

    /** What the log keeps of an empty group that this member has left. */
    static Claim.None afterLeave(GroupDraft draft, ClaimIdentity left) {
        long remainingMillis = retention(draft).emptyGroupReleaseMillis() - unusedMillis(draft);
        return isEnabled(draft) && remainingMillis > 0 && !OffsetRetention.isBrief(draft)
                ? new Claim.None(draft.clock().wallMillis() + remainingMillis, OffsetsDigest.UNKNOWN, left.generation())
                : new Claim.None();
    }

    /** How long an unclaimed group waits for its next check at the brokers. A check that keeps failing is repeated ever less often. */
    static long checkDelayMillis(GroupDraft draft) {
        Claim.None state = state(draft);
        long intervalMillis = retention(draft).emptyGroupCheckIntervalMillis();
        if (!state.awaitsRestart()) {
            return intervalMillis;
        }
        long remainingMillis = state.restartAtMillis() - draft.clock().wallMillis();
        if (remainingMillis <= 0) {
            return Math.max(MIN_DELAY_MILLIS, Math.min(intervalMillis, -remainingMillis / 2));
        }
        return state.offsets().isKnown() ? remainingMillis : Math.min(READ_DELAY_MILLIS, remainingMillis);
    }

    /** Whether the retention is yet to be restarted, at a time that has not come. */
    static boolean isWaiting(GroupDraft draft) {
        Claim.None state = state(draft);
        return state.awaitsRestart() && draft.clock().wallMillis() < state.restartAtMillis();
    }

    /** A client of a gateway only waits for a brief claim, so its change does not count as a use at the brokers. */
    static void onChangeThroughGateway(GroupDraft draft) {
        Claim.None state = state(draft);
        if (state.awaitsRestart()) {
            set(draft, state.withOffsets(OffsetsDigest.UNKNOWN));
            ClaimDraft.keepReleaseTimer(draft, false);
        }
    }

    /** Notes the offsets on which members are served before the claim. Should that never come, their use also earns the group a restart. */
    static void storeOffsets(GroupDraft draft, OffsetsDigest offsets) {
        Claim.None state = state(draft);
        if (!offsets.equals(state.offsets())) {
            long restartAtMillis = draft.clock().wallMillis() + retention(draft).emptyGroupReleaseMillis();
            set(draft, new Claim.None(restartAtMillis, offsets, state.generation()));
        }
    }

    /** The restart stays in the log until its claim is held, because a join that is cut short may leave our member at the broker. */
    static void onChecked(GroupDraft draft, BrokerOutcome.Present found) {
        Claim.None state = state(draft);
        if (!state.awaitsRestart()) {
            return;
        }
        boolean isUnused = found.vacantWith().isKnown()
                && (!state.offsets().isKnown() || state.offsets().equals(found.vacantWith()));
        if (!isUnused && !found.listsClaim()) {
            set(draft, new Claim.None());
        } else if (!isWaiting(draft)) {
            OffsetRetention.restart(draft);
        } else if (found.listsClaim()) {
            ClaimDraft.want(draft, Wanted.JOIN);
        } else {
            set(draft, state.withOffsets(found.vacantWith()));
        }
    }

    /** The checks that may delete the group begin only at the time of the restart. */
    static void onAbsent(GroupDraft draft) {
        set(draft, isWaiting(draft) ? state(draft).withOffsets(OffsetsDigest.EMPTY) : new Claim.None());
    }

    static Claim.None state(GroupDraft draft) {
        return draft.group().claim() instanceof Claim.None none ? none : new Claim.None();
    }

    /** The history's last entry is that of the last member or seek. A join of the claim is for a client that may have to ask again. */
    private static long unusedMillis(GroupDraft draft) {
        long changedAtMillis =
                draft.group().history().last().map(HistoryEntry::atMillis).orElse(LeaderMemory.NEVER);
        return Math.min(
                Math.max(0, draft.clock().wallMillis() - changedAtMillis),
                draft.clock().nowMillis() - ClaimDraft.of(draft).retention().joinBeganAtMillis());
    }

    private static boolean isEnabled(GroupDraft draft) {
        return retention(draft).emptyGroupHoldMillis() < retention(draft).emptyGroupReleaseMillis();
    }

    private static Retention retention(GroupDraft draft) {
        return draft.context().config().retention();
    }

    private static void set(GroupDraft draft, Claim.None next) {
        if (!next.equals(draft.group().claim())) {
            draft.emit(new CommonRecord.ClaimSet(next));
        }
    }
}
