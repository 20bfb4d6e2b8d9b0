package io.muster.core.message;

/** A side effect that runs once the decision's records are applied. Its outcome comes back as a command. */
public sealed interface Effect {
    /** Performs a claim operation at the brokers; comes back as {@link InternalCommand.ClaimReported}. */
    record ClaimUpstream(String groupId, ClaimOperation operation) implements Effect {}

    /** Compute this on another thread; comes back as {@link InternalCommand.TargetComputed}. */
    record ComputeTarget(String groupId, TargetComputation computation) implements Effect {}
}
