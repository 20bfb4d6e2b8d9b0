package io.muster.runtime.port;

import io.muster.core.value.assignment.Assignor;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * An assignor from an operator's jar, with threads of its own (ADR 25). Work that calls it runs through these methods, which end with an
 * {@link io.muster.core.value.assignment.AssignorException} when its time is up.
 */
public interface CustomAssignor extends Assignor {
    @Override
    default boolean isCustom() {
        return true;
    }

    /**
     * Returns at once.
     *
     * @param timedOutBefore such groups wait in a queue of their own, so that they do not delay the others
     * @return fails with what the work threw, not wrapped
     */
    <T> CompletableFuture<T> start(String groupId, boolean timedOutBefore, Supplier<T> work);

    /** Runs work whose result changes no group, and blocks for the time limit at most. */
    <T> T preview(Supplier<T> work);
}
