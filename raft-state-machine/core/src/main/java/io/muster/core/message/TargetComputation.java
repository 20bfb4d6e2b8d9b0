package io.muster.core.message;

/** A target computation that is too slow for the shard's thread. Pure and immutable, so any thread may run it. */
public interface TargetComputation {
    /** Computes the target for the group as it was when this computation was created. */
    ComputedTarget compute();

    /** The result of a computation; one implementation per group type. */
    interface ComputedTarget {
        /** The group epoch that it was computed for. */
        int groupEpoch();
    }
}
