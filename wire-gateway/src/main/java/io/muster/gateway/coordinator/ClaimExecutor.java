package io.muster.gateway.coordinator;

import io.muster.core.message.ClaimOperation;
import io.muster.core.message.ClaimOutcome;
import io.muster.core.value.claim.ClaimMarks;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Executes claim operations on the upstream cluster. */
public interface ClaimExecutor {
    /**
     * Starts an operation and returns at once.
     *
     * @param givenUp whether the operation was abandoned; nothing more is sent upstream after that
     * @param report called, on any thread, once with the end of the operation, and before it with outcomes that are not final;
     *     at most once for {@link ClaimOperation.Prioritize}
     */
    void start(Task task, BooleanSupplier givenUp, Consumer<ClaimOutcome> report);

    /** See {@link Coordinator#onEpochBump}. Without it, {@link ClaimOperation.FenceProducer} knows only the epochs that it names. */
    default void onEpochBump(long producerId, int endedEpoch) {}

    /**
     * One operation on one group.
     *
     * @param marks distinguish the claims of another cluster with the same name
     */
    record Task(String groupId, ClaimOperation operation, ClaimMarks marks) {}
}
