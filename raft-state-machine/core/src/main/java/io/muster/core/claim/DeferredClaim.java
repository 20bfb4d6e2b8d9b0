package io.muster.core.claim;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.Effect;
import io.muster.core.state.ClaimProgress.FirstJoin;
import io.muster.core.state.ClaimProgress.FirstJoin.Stage;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.claim.Claim;
import io.muster.core.value.claim.OffsetsDigest;

/**
 * Serves the members of a group that was found vacant upstream while its claim waits for its turn (ADR 5). They get
 * partitions but commit nothing, so any offset that changes before the claim is held was committed by somebody else.
 */
final class DeferredClaim {
    /** With the back-off, about 13 seconds: longer than a broker's fail-over. */
    private static final int MAX_FAILURES = 8;

    private DeferredClaim() {}

    static boolean isServing(GroupDraft draft) {
        return servedOn(draft).isKnown();
    }

    /** Members whose digest is not stored may have read other offsets than these, unless there are none: they wait for the claim. */
    static void onVacant(GroupDraft draft, OffsetsDigest offsets) {
        boolean begins = !isServing(draft) && (draft.group().typed().isEmpty() || offsets.equals(OffsetsDigest.EMPTY));
        if (begins) {
            Admissions.reset(draft);
        }
        set(draft, new FirstJoin(Stage.DEFERRED, begins ? offsets : servedOn(draft)));
        if (!isServing(draft)) {
            prioritize(draft);
        }
    }

    /** The broker lists our member, with the offsets that it has had since. If that join is cut short, the next one is deferred. */
    static void onLocked(GroupDraft draft, OffsetsDigest offsets) {
        set(draft, new FirstJoin(Stage.LOCKED, isServing(draft) ? servedOn(draft) : offsets));
    }

    /** Lets the next leader go on serving. It needs no record to see that a group has no offsets. */
    static void store(GroupDraft draft) {
        if (isServing(draft) && hasUnclaimedMembers(draft) && !servedOn(draft).equals(OffsetsDigest.EMPTY)) {
            EarlyRelease.storeOffsets(draft, servedOn(draft));
        }
    }

    static void onLoaded(GroupDraft draft) {
        OffsetsDigest stored = EarlyRelease.state(draft).offsets();
        if (stored.isKnown()
                && hasUnclaimedMembers(draft)
                && !draft.group().typed().migration().isUnderWay()) {
            Admissions.reset(draft);
            set(draft, new FirstJoin(Stage.NONE, stored));
        }
    }

    /** Somebody waits for the claim: a deferred join moves ahead, once per try. */
    static void prioritize(GroupDraft draft) {
        FirstJoin join = ClaimDraft.of(draft).firstJoin();
        if (join.stage() == Stage.DEFERRED) {
            set(draft, join.at(Stage.PRIORITIZED));
            draft.effect(new Effect.AskBrokers(draft.group().id(), new BrokerOperation.Prioritize()));
        }
    }

    /** Whether the members who came before the claim have missed no commit of others. */
    static boolean missedNothing(GroupDraft draft, BrokerOutcome.Joined joined) {
        return joined.offsets().hasNothingNewSince(servedOn(draft));
    }

    /** Whether members have worked for too long without being able to commit. */
    static boolean hasFailedTooOften(GroupDraft draft) {
        return isServing(draft) && ClaimDraft.of(draft).failures().count() >= MAX_FAILURES;
    }

    /** The vacancy counts while its join is under way, and between tries for as long as members are served on it. */
    static void endIfOver(GroupDraft draft) {
        if (isServing(draft)
                && !hasUnclaimedMembers(draft)
                && ClaimDraft.of(draft).operation().isEmpty()) {
            set(draft, FirstJoin.NONE);
        }
    }

    private static boolean hasUnclaimedMembers(GroupDraft draft) {
        return draft.group().claim() instanceof Claim.None
                && !draft.group().typed().isEmpty();
    }

    private static OffsetsDigest servedOn(GroupDraft draft) {
        return ClaimDraft.of(draft).firstJoin().servedOn();
    }

    private static void set(GroupDraft draft, FirstJoin next) {
        ClaimDraft.change(draft, progress -> progress.withFirstJoin(next));
    }
}
