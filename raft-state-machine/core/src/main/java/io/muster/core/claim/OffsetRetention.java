package io.muster.core.claim;

import io.muster.core.message.CommitCommand;
import io.muster.core.state.ClaimProgress.RetentionRestart;
import io.muster.core.state.ClaimProgress.Wanted;
import io.muster.core.state.GroupDraft;

/**
 * Restarts the brokers' offset retention when offsets are set in a group that the claim has left (ADR 3). Kafka keeps a consumer
 * group's offset for a retention after its commit, but those of a classic group only for a retention after its last member left.
 */
final class OffsetRetention {
    /** Just long enough to admit the commits that waited. While the claim is held, it keeps out the brokers' own clients. */
    static final long BRIEF_HOLD_MILLIS = 20;

    /** Their back-offs add up to less than a second. */
    private static final int MAX_ATTEMPTS = 4;

    private OffsetRetention() {}

    /**
     * Asks for a brief claim, unless the retention began lately or will soon: each one costs the commit the broker's initial rebalance delay. A join
     * that failed may have left our member at the broker, which would refuse the commit. So it is repeated a few times.
     *
     * @return whether the commit must wait for the claim
     */
    static boolean restartFor(GroupDraft draft, CommitCommand.Admit commit) {
        if (!draft.group().exists() || !commit.memberId().isEmpty()) {
            return false;
        }
        RetentionRestart restart = ClaimDraft.of(draft).retention();
        long nowMillis = draft.clock().nowMillis();
        int failures = ClaimDraft.of(draft).failures().count();
        boolean repeats = restart.brief() && failures > 0 && failures < MAX_ATTEMPTS;
        boolean isDue = nowMillis - restart.atMillis()
                >= draft.context().config().retention().emptyGroupReleaseMillis();
        if (repeats || (isDue && !EarlyRelease.isWaiting(draft))) {
            restart(draft);
        }
        return ClaimDraft.of(draft).wanted() == Wanted.JOIN;
    }

    static void restart(GroupDraft draft) {
        ClaimDraft.want(draft, Wanted.JOIN);
        set(draft, true, draft.clock().nowMillis());
    }

    static boolean isBrief(GroupDraft draft) {
        return ClaimDraft.of(draft).retention().brief();
    }

    static void onJoin(GroupDraft draft) {
        RetentionRestart before = ClaimDraft.of(draft).retention();
        set(
                draft,
                new RetentionRestart(
                        before.brief(), before.atMillis(), draft.clock().nowMillis()));
    }

    /** A claim that has served members is no brief one. */
    static void follow(GroupDraft draft) {
        RetentionRestart restart = ClaimDraft.of(draft).retention();
        if (restart.brief() && !draft.group().typed().isEmpty()) {
            set(draft, false, restart.atMillis());
        }
    }

    static void onLeft(GroupDraft draft) {
        set(draft, false, draft.clock().nowMillis());
    }

    /** How long the claim stays in the empty group. */
    static long holdMillis(GroupDraft draft) {
        return isBrief(draft) ? BRIEF_HOLD_MILLIS : EarlyRelease.holdMillis(draft);
    }

    private static void set(GroupDraft draft, boolean brief, long atMillis) {
        set(
                draft,
                new RetentionRestart(
                        brief, atMillis, ClaimDraft.of(draft).retention().joinBeganAtMillis()));
    }

    private static void set(GroupDraft draft, RetentionRestart next) {
        ClaimDraft.change(draft, progress -> progress.withRetention(next));
    }
}
