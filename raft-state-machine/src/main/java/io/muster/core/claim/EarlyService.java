package io.muster.core.claim;

import io.muster.core.message.ClaimOperation;
import io.muster.core.message.ClaimOutcome;
import io.muster.core.message.Effect;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.LeaderMemory.FirstJoin;
import io.muster.core.state.LeaderMemory.FirstJoin.Stage;
import io.muster.core.value.Claim;
import io.muster.core.value.OffsetsDigest;

/**
 * Serves the members of a group that was found vacant upstream while its claim waits for its turn (ADR 5). They get
 * partitions but commit nothing, so any offset that changes before the claim is held was committed by somebody else.
 */
final class EarlyService {
    /** With the back-off, about 13 seconds: longer than a broker's fail-over. */
    private static final int MOST_FAILURES = 8;

    private EarlyService() {}

    static boolean isOn(GroupDraft draft) {
        return servedOn(draft).isKnown();
    }

    /** Members of an earlier leadership may have read other offsets than these, unless there are none: they wait for the claim. */
    static void vacant(GroupDraft draft, OffsetsDigest offsets) {
        boolean begins = !isOn(draft) && (draft.group().typed().isEmpty() || offsets.equals(OffsetsDigest.EMPTY));
        if (begins) {
            Ledger.startOver(draft);
        }
        set(draft, new FirstJoin(Stage.DEFERRED, begins ? offsets : servedOn(draft)));
        if (!isOn(draft)) {
            hurry(draft);
        }
    }

    /** Somebody waits for the claim: a deferred join moves ahead, once per try. */
    static void hurry(GroupDraft draft) {
        FirstJoin join = Progress.of(draft).firstJoin();
        if (join.stage() == Stage.DEFERRED) {
            set(draft, join.at(Stage.HURRIED));
            draft.effect(new Effect.ClaimUpstream(draft.group().id(), new ClaimOperation.Hurry()));
        }
    }

    /** Whether the members who came before the claim have missed no commit of others. */
    static boolean missedNothing(GroupDraft draft, ClaimOutcome.Joined joined) {
        return joined.offsets().hasNothingNewSince(servedOn(draft));
    }

    /** Whether members have worked for too long without being able to commit. */
    static boolean hasFailedTooOften(GroupDraft draft) {
        return isOn(draft) && Progress.of(draft).trouble().failures() >= MOST_FAILURES;
    }

    /** The look counts while its join is under way, and between tries for as long as members are served on it. */
    static void endIfOver(GroupDraft draft) {
        boolean serving = draft.group().claim() instanceof Claim.None
                && !draft.group().typed().isEmpty();
        if (isOn(draft) && !serving && Progress.of(draft).operation().isEmpty()) {
            set(draft, FirstJoin.NONE);
        }
    }

    private static OffsetsDigest servedOn(GroupDraft draft) {
        return Progress.of(draft).firstJoin().servedOn();
    }

    private static void set(GroupDraft draft, FirstJoin next) {
        Progress.change(draft, progress -> progress.withFirstJoin(next));
    }
}
