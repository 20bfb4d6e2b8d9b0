package io.muster.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.runtime.port.Requester;
import io.muster.session.ConnectedGateway.RequestedOperation;
import io.muster.support.Timers;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The broker operations that gateways have been sent and have not reported. Each ends with its report, its deadline or its gateway. Thread-safe. */
final class PendingOperations {
    private static final long JOIN_TIMEOUT_MILLIS = 330_000;
    private static final long TIMEOUT_MILLIS = 30_000;
    /** A gateway gives an operation up earlier, so that it does not run for a leader that has asked anew. */
    private static final long AHEAD_MILLIS = 1_000;

    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(3);
    /** A gateway answers {@link BrokerOperation.AskGateways} from memory, and classic members may be waiting. */
    private static final long OBSERVATION_TIMEOUT_MILLIS = 2_000;

    private static final BrokerOutcome TOO_LATE = new BrokerOutcome.Unavailable("the gateway did not report in time");

    private final Timers timer;
    private final LocalShards shards;

    @GuardedBy("this")
    private final Map<ConnectedGateway, Operations> pending = new HashMap<>();

    @GuardedBy("this")
    private long lastOperationId;

    PendingOperations(Timers timer, LocalShards shards) {
        this.timer = timer;
        this.shards = shards;
    }

    private record Pending(String groupId, long startedNanos, Consumer<BrokerOutcome> report, Future<?> deadline) {}

    /** What one gateway has not reported yet, by operation id. Choosing a gateway must not cost more when these are thousands. */
    private static final class Operations {
        private final Map<Long, Pending> all = new HashMap<>();

        /** All but first joins, which take long by nature; oldest first. */
        private final Map<Long, Pending> quick = new LinkedHashMap<>();

        /** The operation id of the latest first join, by group id. */
        private final Map<String, Long> joins = new HashMap<>();

        /** Who takes the report of a {@link BrokerOperation.Prioritize}, whose operation id is that of its join, negated. */
        private final Map<Long, Consumer<BrokerOutcome>> prioritized = new HashMap<>();

        void add(RequestedOperation task, Pending asked) {
            all.put(task.operationId(), asked);
            if (task.operation().isFirstJoin()) {
                joins.put(task.groupId(), task.operationId());
            } else {
                quick.put(task.operationId(), asked);
            }
        }

        void remove(long operationId, String groupId) {
            joins.remove(groupId, operationId);
            all.remove(operationId);
            quick.remove(operationId);
            prioritized.remove(-operationId);
        }

        boolean isSlow(long nowNanos) {
            return !quick.isEmpty()
                    && nowNanos - quick.values().iterator().next().startedNanos() > SLOW_NANOS;
        }
    }

    synchronized void send(
            ConnectedGateway gateway,
            String groupId,
            BrokerOperation operation,
            Requester requester,
            Consumer<BrokerOutcome> report) {
        long operationId = ++lastOperationId;
        long timeoutMillis = timeoutMillis(operation);
        ClaimMarks marks = shards.claimMarks(shards.shardOf(groupId));
        RequestedOperation task = new RequestedOperation(
                operationId, groupId, termOf(groupId), timeoutMillis - AHEAD_MILLIS, operation, marks, requester);
        Future<?> deadline = timer.after(timeoutMillis, () -> onReport(gateway, operationId, TOO_LATE));
        pending.computeIfAbsent(gateway, none -> new Operations())
                .add(task, new Pending(groupId, timer.nanoTime(), report, deadline));
        gateway.perform(task);
    }

    /** Only the gateway that holds the join can move it ahead. It may never report, so the operation ends with the join. */
    synchronized void prioritize(
            List<ConnectedGateway> gateways,
            String groupId,
            BrokerOperation operation,
            Requester requester,
            Consumer<BrokerOutcome> report) {
        for (ConnectedGateway gateway : gateways) {
            Long joinId = operationsOf(gateway).joins.get(groupId);
            if (joinId != null) {
                operationsOf(gateway).prioritized.put(-joinId, report);
                gateway.perform(new RequestedOperation(
                        -joinId, groupId, termOf(groupId), TIMEOUT_MILLIS, operation, ClaimMarks.NONE, requester));
            }
        }
    }

    void onReport(ConnectedGateway gateway, long operationId, BrokerOutcome outcome) {
        Consumer<BrokerOutcome> report;
        synchronized (this) {
            Pending asked = operationsOf(gateway).all.get(operationId);
            report = asked == null ? operationsOf(gateway).prioritized.remove(operationId) : asked.report();
            if (asked != null && outcome.isFinal()) {
                operationsOf(gateway).remove(operationId, asked.groupId());
                asked.deadline().cancel(false);
            }
        }
        if (report != null) {
            report.accept(outcome);
        }
    }

    /** Reports the gateway's operations as unavailable, so that the leader asks again. */
    void failAll(ConnectedGateway gateway, String reason) {
        List<Pending> lost;
        synchronized (this) {
            lost = List.copyOf(operationsOf(gateway).all.values());
            pending.remove(gateway);
        }
        lost.forEach(asked -> asked.deadline().cancel(false));
        lost.forEach(asked -> asked.report().accept(new BrokerOutcome.Unavailable(reason)));
    }

    synchronized int countAt(ConnectedGateway gateway) {
        return operationsOf(gateway).all.size();
    }

    /** Whether an operation other than a first join has been under way at the gateway for long. */
    synchronized boolean isSlow(ConnectedGateway gateway) {
        return operationsOf(gateway).isSlow(timer.nanoTime());
    }

    private static long timeoutMillis(BrokerOperation operation) {
        return switch (operation) {
            case BrokerOperation.AskGateways _ -> OBSERVATION_TIMEOUT_MILLIS;
            case BrokerOperation.ReadOffsets read -> TIMEOUT_MILLIS + read.searchMillis();
            default -> operation.isFirstJoin() ? JOIN_TIMEOUT_MILLIS : TIMEOUT_MILLIS;
        };
    }

    private long termOf(String groupId) {
        return shards.lastTermLed(shards.shardOf(groupId));
    }

    private synchronized Operations operationsOf(ConnectedGateway gateway) {
        return Objects.requireNonNullElseGet(pending.get(gateway), Operations::new);
    }
}
