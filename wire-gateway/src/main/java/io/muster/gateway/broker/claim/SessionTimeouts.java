package io.muster.gateway.broker.claim;

import java.util.OptionalInt;

/** The longest session timeout that upstream takes; found out once and remembered. Confined to the network's thread. */
final class SessionTimeouts {
    private static final int[] LADDER_MILLIS = {1_800_000, 1_200_000, 300_000, 60_000, 30_000};

    private int maxMillis = Integer.MAX_VALUE;

    /** What to ask for when {@code wantedMillis} is wanted. */
    int atMost(int wantedMillis) {
        return Math.min(wantedMillis, maxMillis);
    }

    /** The next shorter timeout, remembered from now on; empty if there is none. */
    OptionalInt onRefused(int millis) {
        for (int step : LADDER_MILLIS) {
            if (step < millis) {
                maxMillis = Math.min(maxMillis, step);
                return OptionalInt.of(step);
            }
        }
        return OptionalInt.empty();
    }
}
