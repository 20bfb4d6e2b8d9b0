package io.muster.core.claim;

import io.muster.core.message.CommitCommand;
import io.muster.core.state.ClaimProgress.Wanted;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.TimerChange;
import io.muster.core.value.TimerKey;
import io.muster.core.value.claim.Claim;
import java.util.List;
import java.util.OptionalLong;

/**
 * Fences admissions that are never settled because the client, gateway or broker is gone: soon if somebody waits for them, and
 * after a timeout otherwise. A standing admission has no timeout.
 */
final class AdmissionTimeouts {
    /** How long somebody waits for a commit in flight, milliseconds. */
    static final long GRACE_MILLIS = 500;

    /** How long a commit may be in flight, milliseconds: longer than a gateway waits for a broker. */
    static final long TIMEOUT_MILLIS = 30_000;

    private static final TimerKey HASTEN = new TimerKey(TimerKey.Kind.CLAIM_EARLY_FENCE, "");
    private static final TimerKey SETTLE = new TimerKey(TimerKey.Kind.CLAIM_SETTLE, "");

    private AdmissionTimeouts() {}

    /** For a new admission that does not stand. */
    static void arm(GroupDraft draft) {
        draft.armUnlessArmed(SETTLE, TIMEOUT_MILLIS, 0);
    }

    /** The same outside a decision. */
    static List<TimerChange> of(CommitCommand.Admit granted) {
        return granted.standing() ? List.of() : List.of(new TimerChange.ArmUnlessArmed(SETTLE, TIMEOUT_MILLIS, 0));
    }

    /** Whether the grace period since this time is over; if not, arms a timer that has the waiting commands decided again at its end. */
    static boolean isGraceOver(GroupDraft draft, long admittedAtMillis) {
        long left = admittedAtMillis + GRACE_MILLIS - draft.clock().nowMillis();
        if (left > 0) {
            draft.arm(HASTEN, left, 0);
        }
        return left <= 0;
    }

    /** Wants a fence if a commit has been in flight for too long, or checks again when that may be so. */
    static void onTimer(GroupDraft draft) {
        OptionalLong oldest = Admissions.oldestAt(draft);
        if (oldest.isEmpty()) {
            return;
        }
        long left = oldest.getAsLong() + TIMEOUT_MILLIS - draft.clock().nowMillis();
        if (left > 0) {
            draft.arm(SETTLE, left, 0);
        } else if (draft.group().claim() instanceof Claim.Held) {
            ClaimDraft.want(draft, Wanted.FENCE);
        }
    }
}
