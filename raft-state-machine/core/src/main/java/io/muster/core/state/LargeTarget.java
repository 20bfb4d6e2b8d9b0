package io.muster.core.state;

import io.muster.core.value.assignment.AssignorFailure;
import java.util.Optional;

/**
 * The state of a target computation in the background.
 *
 * @param computingEpoch the group epoch for which it is being computed; 0 if none is
 * @param failedEpoch the group epoch whose target could not be computed, or not be stored; 0 if there is none, and
 *     while one is being computed
 * @param assignor the name of the custom assignor that is running or has failed; otherwise empty
 * @param retry empty unless that assignor's last run failed
 */
public record LargeTarget(int computingEpoch, int failedEpoch, String assignor, Optional<AssignorRetry> retry) {
    public static final LargeTarget NONE = new LargeTarget(0, 0, "", Optional.empty());

    public LargeTarget {
        if (computingEpoch != 0 && failedEpoch != 0) {
            throw new IllegalStateException("a computation has started, but the last failure is not cleared");
        }
    }

    /**
     * The failures of a group's custom assignor since it last gave a target.
     *
     * @param failures at least 1
     * @param sinceWallMillis when the first of them was reported, since 1970
     * @param dueMillis the assignor is not started again before this time
     */
    public record AssignorRetry(AssignorFailure last, int failures, long sinceWallMillis, long dueMillis) {}
}
