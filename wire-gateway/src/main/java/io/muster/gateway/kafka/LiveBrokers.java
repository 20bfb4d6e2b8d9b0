package io.muster.gateway.kafka;

import io.muster.gateway.upstream.VirtualBrokers;
import java.util.OptionalInt;
import java.util.function.IntPredicate;

/**
 * The brokers that are not known to be silent.
 *
 * @param isSilent whether a broker is known to be unresponsive
 * @param refuses whether it is known to refuse connections
 */
public record LiveBrokers(VirtualBrokers brokers, IntPredicate isSilent, IntPredicate refuses) {
    /** For brokers that refuse no connection. */
    public LiveBrokers(VirtualBrokers brokers, IntPredicate isSilent) {
        this(brokers, isSilent, brokerId -> false);
    }

    /** This broker or, if it is silent, a live one if there is any. */
    public int liveOrSame(int brokerId) {
        return isSilent.test(brokerId) ? otherThan(brokerId).orElse(brokerId) : brokerId;
    }

    /** Another live broker; empty if there is none. */
    public OptionalInt otherThan(int brokerId) {
        return brokers.substitutes().stream()
                .mapToInt(id -> id)
                .filter(id -> id != brokerId && !isSilent.test(id))
                .findFirst();
    }

    /** Whether the broker is known to be unresponsive. */
    public boolean isKnownSilent(int brokerId) {
        return isSilent.test(brokerId);
    }

    /** Whether the broker is known to refuse connections. */
    public boolean isKnownDead(int brokerId) {
        return refuses.test(brokerId);
    }
}
