package io.muster.core.load;

import io.muster.core.value.load.LoadWeights;
import io.muster.core.value.load.UnitId;
import java.util.Optional;
import java.util.function.Function;

/** Follows one group through samples of its offsets, and advises. Deterministic, and not thread-safe. */
public final class LoadTracker {
    /** Estimates of the heap, in bytes, with the last advice. */
    public static final int UNIT_BYTES = 200;

    public static final int MEMBER_BYTES = 500;

    /**
     * Costs O(units log units) unless a member is overloaded.
     *
     * @param nowMillis of a monotonic clock; samples should be some seconds apart
     * @param offsets by partition; empty if they could not be read
     * @param stored the weights that the group has stored
     */
    public LoadAdvice onSample(
            long nowMillis, Layout layout, Function<UnitId, Optional<OffsetSample>> offsets, LoadWeights stored) {
        throw new UnsupportedOperationException();
    }

    /** Whether the advice's plan should go to a group that is assigned by load: it has moves, or its weights are worth storing. */
    public boolean isDue(LoadAdvice advice, LoadWeights stored) {
        throw new UnsupportedOperationException();
    }

    /** The group has taken the plan of this advice, or may have. */
    public void onApplied(LoadAdvice advice) {
        throw new UnsupportedOperationException();
    }
}
