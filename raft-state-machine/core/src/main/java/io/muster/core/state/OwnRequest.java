package io.muster.core.state;

import io.muster.core.message.BrokerOperation;
import io.muster.core.value.claim.ClaimIdentity;
import java.util.Optional;

/**
 * Where one of Muster's own reads or commits of a group's offsets stands.
 *
 * @param operation the request to the brokers that is under way
 * @param admitted the claim's identity, for as long as this work has an admission in the {@link CommitLedger}
 * @param backingOff whether the next request waits for a timer
 * @param failures tries in a row that have failed
 * @param error why the last one failed; empty if it did not
 */
public record OwnRequest(
        Optional<BrokerOperation> operation,
        Optional<ClaimIdentity> admitted,
        boolean backingOff,
        int failures,
        String error) {
    public static final OwnRequest IDLE = new OwnRequest(Optional.empty(), Optional.empty(), false, 0, "");

    /** A group has at most one request under way for each. */
    public enum Purpose {
        SEEK,
        LEFTOVER_OFFSETS,
        START_OFFSETS
    }

    public OwnRequest sent(BrokerOperation next, Optional<ClaimIdentity> nextAdmitted) {
        return new OwnRequest(Optional.of(next), nextAdmitted, false, failures, error);
    }

    public OwnRequest answered() {
        return new OwnRequest(Optional.empty(), admitted, false, failures, error);
    }

    public OwnRequest failed(String why) {
        return new OwnRequest(Optional.empty(), Optional.empty(), true, failures + 1, why);
    }

    public OwnRequest afterBackoff() {
        return new OwnRequest(operation, admitted, false, failures, error);
    }
}
