package io.muster.core.message;

import io.muster.core.value.assignment.Assignor;

/** A side effect that runs once the decision's records are applied. Its outcome comes back as a command. */
public sealed interface Effect {
    /** Performs an operation at the brokers; comes back as {@link InternalCommand.BrokersAnswered}. */
    record AskBrokers(String groupId, BrokerOperation operation) implements Effect {}

    /** Compute this on another thread; comes back as {@link InternalCommand.TargetComputed}. */
    record ComputeTarget(String groupId, TargetComputation computation) implements Effect {}

    /**
     * Like {@link ComputeTarget}, on the threads of the custom assignor that the computation calls.
     *
     * @param timedOutBefore whether its last run for this group took too long
     */
    record RunCustomAssignor(String groupId, Assignor assignor, TargetComputation computation, boolean timedOutBefore)
            implements Effect {}
}
