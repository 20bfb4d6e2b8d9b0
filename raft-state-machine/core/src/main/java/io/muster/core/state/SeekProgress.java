package io.muster.core.state;

import io.muster.core.message.BrokerOperation;
import java.util.Optional;

/**
 * Where a running seek stands beyond what the log keeps.
 *
 * @param holderId a member that had one of the partitions when they were last looked up; empty if none is known
 * @param operation the request to the brokers that is under way
 * @param backingOff whether the next one waits for the seek's timer
 * @param failures requests in a row that have failed
 * @param failure why the last one failed; empty if it did not
 */
public record SeekProgress(
        String holderId, Optional<BrokerOperation> operation, boolean backingOff, int failures, String failure) {
    public static final SeekProgress IDLE = new SeekProgress("", Optional.empty(), false, 0, "");

    public static SeekProgress waitingFor(String holderId) {
        return new SeekProgress(holderId, Optional.empty(), false, 0, "");
    }

    /** Whether the next request may be sent. */
    public boolean isReady() {
        return operation.isEmpty() && !backingOff;
    }

    public SeekProgress started(BrokerOperation next) {
        return new SeekProgress("", Optional.of(next), false, failures, failure);
    }

    public SeekProgress failed(String why) {
        return new SeekProgress("", Optional.empty(), true, failures + 1, why);
    }

    public SeekProgress afterBackoff() {
        return new SeekProgress("", operation, false, failures, failure);
    }
}
