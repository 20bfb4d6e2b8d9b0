package io.muster.core.claim;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.Effect;
import io.muster.core.state.ClaimFailures;
import io.muster.core.state.ClaimProgress;
import io.muster.core.state.ClaimProgress.Wanted;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.Backoff;
import io.muster.core.value.TimerKey;
import io.muster.core.value.claim.Claim;
import java.util.function.UnaryOperator;

/** Reads and changes what a draft remembers of the claim's operations, and keeps the claim's timers in step with it. */
final class ClaimDraft {
    static final TimerKey HEARTBEAT = new TimerKey(TimerKey.Kind.CLAIM_HEARTBEAT, "");
    private static final TimerKey RETRY = new TimerKey(TimerKey.Kind.CLAIM_RETRY, "");
    private static final Backoff BACKOFF = new Backoff(100, 6_400);

    /** Fibonacci hashing: ids that differ in one digit get hashes far apart. */
    private static final int HASH_SPREAD = 0x9E3779B9;

    private ClaimDraft() {}

    static ClaimProgress of(GroupDraft draft) {
        return draft.memory().claim();
    }

    static void change(GroupDraft draft, UnaryOperator<ClaimProgress> step) {
        draft.remember(draft.memory().withClaim(step.apply(of(draft))));
    }

    static void start(GroupDraft draft, BrokerOperation operation) {
        if (operation.isFirstJoin()) {
            OffsetRetention.onJoin(draft);
        }
        change(draft, progress -> progress.started(operation));
        draft.effect(new Effect.AskBrokers(draft.group().id(), operation));
    }

    /** Wants this next; giving the group up goes before all else. */
    static void want(GroupDraft draft, Wanted next) {
        if (of(draft).wanted() != Wanted.LEAVE) {
            wantOnly(draft, next);
        }
    }

    /** Wants this next, even in place of giving the group up. */
    static void wantOnly(GroupDraft draft, Wanted next) {
        change(draft, progress -> progress.wanting(next));
    }

    static void onSuccess(GroupDraft draft) {
        setFailures(draft, of(draft).failures().withCount(0, ""));
        disarmRetry(draft);
    }

    /** Nothing is asked of upstream for a while, the longer the more often it failed in a row. */
    static void onFailure(GroupDraft draft, String detail) {
        armRetry(draft, noteFailure(draft, detail));
    }

    /** A heartbeat that failed is sent again soon and keeps nothing else waiting. */
    static void onHeartbeatFailure(GroupDraft draft, String detail) {
        draft.arm(HEARTBEAT, noteFailure(draft, detail), 0);
    }

    private static long noteFailure(GroupDraft draft, String detail) {
        ClaimFailures before = of(draft).failures();
        int failures = before.count() + 1;
        setFailures(draft, before.withCount(failures, detail));
        return BACKOFF.delayMillis(failures);
    }

    static void setFailures(GroupDraft draft, ClaimFailures next) {
        change(draft, progress -> progress.withFailures(next));
    }

    static void armRetry(GroupDraft draft, long delayMillis) {
        draft.arm(RETRY, delayMillis, 0);
        change(draft, progress -> progress.withRetryArmed(true));
    }

    static void disarmRetry(GroupDraft draft) {
        if (of(draft).retryArmed()) {
            draft.cancel(RETRY);
            change(draft, progress -> progress.withRetryArmed(false));
        }
    }

    /** After a quarter to a third of the session timeout, so that groups that were claimed or fenced together do not beat together. */
    static void armHeartbeat(GroupDraft draft, Claim.Held held) {
        int third = held.sessionTimeoutMillis() / 3;
        int sooner = Math.floorMod(draft.group().id().hashCode() * HASH_SPREAD, third / 4 + 1);
        draft.arm(HEARTBEAT, third - sooner, 0);
    }

    /**
     * Within a tenth of the session timeout, because a new leader does not know when the claim was renewed last. Longer delays wrap around, so
     * that they stay spread.
     */
    static void armFirstHeartbeat(GroupDraft draft, Claim.Held held, long delayMillis) {
        draft.arm(HEARTBEAT, delayMillis % (held.sessionTimeoutMillis() / 10 + 1), 0);
    }

    /** Runs the timer of an empty group exactly while {@code idle} holds. */
    static void keepReleaseTimer(GroupDraft draft, boolean idle) {
        if (idle == of(draft).releaseArmed()) {
            return;
        }
        if (idle) {
            boolean held = draft.group().claim() instanceof Claim.Held;
            draft.arm(
                    TimerKey.RELEASE,
                    held ? OffsetRetention.holdMillis(draft) : EarlyRelease.checkDelayMillis(draft),
                    0);
        } else {
            draft.cancel(TimerKey.RELEASE);
        }
        change(draft, progress -> progress.withReleaseArmed(idle));
    }
}
