package io.muster.gateway.check;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.core.value.claim.ClaimSubscription;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.broker.claim.BrokerOperationExecutor;
import io.muster.gateway.coordinator.OperationExecutor;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Runs a gateway's broker operations on the scratch group, one after the other. An unexpected outcome is a {@link Violation}. */
final class ScratchClaims {
    static final ClaimMarks MARKS = new ClaimMarks("first", List.of("first"), false);

    /** The claim's own and the placeholder's. */
    private static final int JOIN_CONNECTIONS = 2;

    private final BrokerOperationExecutor executor;
    private final String groupId;
    private int sessionTimeoutMillis;

    ScratchClaims(BrokerClient client, String groupId) {
        this.executor = new BrokerOperationExecutor(client, JOIN_CONNECTIONS);
        this.groupId = groupId;
        this.sessionTimeoutMillis = CoordinatorConfig.defaults(client.config().clusterName())
                .retention()
                .claimSessionTimeoutMillis();
    }

    /** The longest that the brokers have accepted. */
    int sessionTimeoutMillis() {
        return sessionTimeoutMillis;
    }

    /** Takes the claim, or replaces the one that an earlier check has left. */
    BrokerOutcome.Joined join() {
        BrokerOutcome.Joined joined =
                expect(BrokerOutcome.Joined.class, new BrokerOperation.Join(sessionTimeoutMillis, true));
        sessionTimeoutMillis = joined.sessionTimeoutMillis();
        return joined;
    }

    BrokerOutcome.Fenced fence(ClaimIdentity replaced) {
        return expect(BrokerOutcome.Fenced.class, new BrokerOperation.Fence(replaced, sessionTimeoutMillis));
    }

    /** Subscribes the claim to these topics and no others. */
    BrokerOutcome.Fenced fence(ClaimIdentity replaced, Map<String, Integer> partitionCounts, ClaimSubscription topics) {
        return expect(
                BrokerOutcome.Fenced.class,
                new BrokerOperation.Fence(
                        replaced, sessionTimeoutMillis, new TreeMap<>(partitionCounts), topics, true));
    }

    <T extends BrokerOutcome> T expect(Class<T> expected, BrokerOperation operation) {
        return expect(expected, operation, MARKS);
    }

    <T extends BrokerOutcome> T expect(Class<T> expected, BrokerOperation operation, ClaimMarks marks) {
        BrokerOutcome outcome =
                Retries.repeat(() -> run(operation, marks), BrokerOutcome.Unavailable.class::isInstance);
        Violation.unless(
                expected.isInstance(outcome),
                "The claim's %s ended as %s instead of %s"
                        .formatted(operation.getClass().getSimpleName(), outcome, expected.getSimpleName()));
        return expected.cast(outcome);
    }

    private BrokerOutcome run(BrokerOperation operation, ClaimMarks marks) {
        CompletableFuture<BrokerOutcome> end = new CompletableFuture<>();
        executor.start(new OperationExecutor.Task(groupId, operation, marks), () -> false, outcome -> {
            if (outcome.isFinal()) {
                end.complete(outcome);
            }
        });
        return Retries.await(end);
    }
}
