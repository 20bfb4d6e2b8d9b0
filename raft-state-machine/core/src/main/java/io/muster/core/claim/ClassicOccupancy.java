package io.muster.core.claim;

import io.muster.core.message.BrokerOutcome.Occupants;
import io.muster.core.state.ClaimFailures;
import io.muster.core.state.ClaimProgress.Wanted;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.TimerKey;
import io.muster.core.value.member.ClientInfo;
import java.util.Optional;

/**
 * Keeps trying the claim while a classic Streams application has the group at the brokers, and instances of the streams protocol wait
 * for it (ADR 15). Only their heartbeats cause a try, so an abandoned roll leaves nothing behind.
 */
final class ClassicOccupancy {
    private static final TimerKey WAITERS = new TimerKey(TimerKey.Kind.CLAIM_WAITERS, "");

    /** How long the leader remembers who waits, and how long it relies on the brokers' last answer. */
    private static final long MEMORY_MILLIS = 10_000;

    /** The least time between two tries, however many instances wait. */
    private static final long RETRY_MILLIS = 500;

    private ClassicOccupancy() {}

    /** Whether the brokers have just shown a classic Streams application. */
    static boolean isKnown(GroupDraft draft) {
        return !ClaimPhase.of(draft).allowsJoins()
                && recentOccupants(draft).equals(Optional.of(Occupants.CLASSIC_STREAMS));
    }

    /** Returns false if the instance must join now, to be admitted or to learn why it is not. */
    static boolean keepsWaiting(GroupDraft draft, ClientInfo client) {
        ClaimPhase phase = ClaimPhase.of(draft);
        if (recentOccupants(draft).orElse(Occupants.CLASSIC_STREAMS) != Occupants.CLASSIC_STREAMS
                && !phase.allowsJoins()) {
            return false;
        }
        setWaiter(draft, Optional.of(client));
        draft.arm(WAITERS, MEMORY_MILLIS, 0);
        if (phase.allowsJoins()) {
            return false;
        }
        if (phase != ClaimPhase.LEAVING && ClaimDraft.of(draft).operation().isEmpty()) {
            ClaimDraft.want(draft, Wanted.JOIN);
        }
        return true;
    }

    static boolean hasWaiters(GroupDraft draft) {
        return ClaimDraft.of(draft).failures().waiter().isPresent();
    }

    static void onOccupied(GroupDraft draft) {
        if (hasWaiters(draft)) {
            ClaimDraft.armRetry(draft, RETRY_MILLIS);
        }
    }

    /** No instance has been waiting for a while. */
    static void onTimer(GroupDraft draft) {
        setWaiter(draft, Optional.empty());
    }

    private static Optional<Occupants> recentOccupants(GroupDraft draft) {
        ClaimFailures failures = ClaimDraft.of(draft).failures();
        return failures.occupants().filter(any -> draft.clock().isBefore(failures.occupiedAtMillis() + MEMORY_MILLIS));
    }

    private static void setWaiter(GroupDraft draft, Optional<ClientInfo> client) {
        ClaimDraft.setFailures(draft, ClaimDraft.of(draft).failures().withWaiter(client));
    }
}
