package io.muster.runtime.mailbox;

import io.muster.core.claim.ClaimStatus;
import io.muster.runtime.query.ClaimCounts;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps the number of groups with each {@link ClaimStatus} up to date, so that reading it visits no group. Any thread may read. */
public final class ClaimCounter {
    private final Map<ClaimStatus, Integer> counts = new ConcurrentHashMap<>();

    void move(ClaimStatus from, ClaimStatus to) {
        if (from != to) {
            counts.merge(from, -1, Integer::sum);
            counts.merge(to, 1, Integer::sum);
        }
    }

    ClaimCounts counts() {
        return new ClaimCounts(
                counts.getOrDefault(ClaimStatus.HELD, 0),
                counts.getOrDefault(ClaimStatus.WAITING, 0),
                counts.getOrDefault(ClaimStatus.IN_TROUBLE, 0));
    }
}
