package io.muster.runtime.port;

import io.muster.core.message.ClaimOperation;
import io.muster.core.message.ClaimOutcome;
import java.util.function.Consumer;

/** Carries claim operations to the upstream cluster by way of a connected gateway. */
public interface UpstreamClaims {
    /**
     * Starts an operation and returns at once. {@code report} is called, on any thread, once with the end of the operation, and
     * before it with outcomes that are not final; at most once for {@link ClaimOperation.Prioritize}. Without a gateway the end is
     * {@link ClaimOutcome.Unavailable}.
     */
    void start(String groupId, ClaimOperation operation, Consumer<ClaimOutcome> report);
}
