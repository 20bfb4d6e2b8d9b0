package io.muster.gateway.coordinator;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.runtime.port.Requester;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Executes broker operations on the upstream cluster. */
public interface OperationExecutor {
    /**
     * Starts an operation and returns at once.
     *
     * @param givenUp whether the operation was abandoned; nothing more is sent upstream after that
     * @param report called, on any thread, once with the end of the operation, and before it with outcomes that are not final;
     *     at most once for {@link BrokerOperation.Prioritize}
     */
    void start(Task task, BooleanSupplier givenUp, Consumer<BrokerOutcome> report);

    /** See {@link Coordinator#onEpochBump}. Without it, {@link BrokerOperation.FenceProducer} knows only the epochs that it names. */
    default void onEpochBump(long producerId, int endedEpoch) {}

    /**
     * One operation on one group.
     *
     * @param marks distinguish the claims of another cluster with the same name
     */
    record Task(String groupId, BrokerOperation operation, ClaimMarks marks, Requester requester) {
        public Task(String groupId, BrokerOperation operation, ClaimMarks marks) {
            this(groupId, operation, marks, Requester.UNKNOWN);
        }
    }
}
