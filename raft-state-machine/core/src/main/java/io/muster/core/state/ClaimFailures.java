package io.muster.core.state;

import static io.muster.core.state.LeaderMemory.NEVER;

import io.muster.core.limit.RefusalCause;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.member.ClientInfo;
import java.util.Optional;

/**
 * What went wrong with the claim lately.
 *
 * @param count tries in a row that did not succeed, for back-off
 * @param detail why the last one failed; empty if it did not
 * @param occupiedAtMillis when upstream last said that others live in the group: joins that arrived before are refused
 * @param occupants who lived there then; empty exactly if that time is {@link LeaderMemory#NEVER}
 * @param cause for the joins that are refused because of them
 * @param waiter the latest of the Streams instances that wait for the occupants to leave; empty if none has waited lately
 */
public record ClaimFailures(
        int count,
        String detail,
        long occupiedAtMillis,
        Optional<BrokerOutcome.Occupants> occupants,
        RefusalCause cause,
        Optional<ClientInfo> waiter) {
    public static final ClaimFailures NONE =
            new ClaimFailures(0, "", NEVER, Optional.empty(), RefusalCause.Other.NONE, Optional.empty());

    public ClaimFailures {
        if (occupants.isEmpty() != (occupiedAtMillis == NEVER)) {
            throw new IllegalStateException("the occupants " + occupants + " were seen at " + occupiedAtMillis);
        }
    }

    public ClaimFailures withCount(int count, String why) {
        return new ClaimFailures(count, why, occupiedAtMillis, occupants, cause, waiter);
    }

    public ClaimFailures withWaiter(Optional<ClientInfo> next) {
        return new ClaimFailures(count, detail, occupiedAtMillis, occupants, cause, next);
    }
}
