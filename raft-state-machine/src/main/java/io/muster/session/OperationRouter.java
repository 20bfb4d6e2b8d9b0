package io.muster.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.cluster.ShardRouter;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.FeatureLevel;
import io.muster.core.message.ObservedGroup;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.runtime.port.BrokerOperations;
import io.muster.runtime.port.Requester;
import io.muster.session.ConnectedGateway.RequestedOperation;
import io.muster.support.Timers;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hands broker operations to connected gateways and their reports back; an operation whose gateway went away is unavailable. */
final class OperationRouter implements BrokerOperations {
    private static final Logger LOG = LoggerFactory.getLogger(OperationRouter.class);
    private static final long JOIN_TIMEOUT_MILLIS = 330_000;
    private static final long TIMEOUT_MILLIS = 30_000;
    /** A gateway gives an operation up earlier, so that it does not run for a leader that has asked anew. */
    private static final long AHEAD_MILLIS = 1_000;

    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(3);
    /** A gateway answers {@link BrokerOperation.AskGateways} from memory, and classic members may be waiting. */
    private static final long OBSERVATION_TIMEOUT_MILLIS = 2_000;

    /** How long the members of a lost gateway may take to show at another: a dead machine's connections end by a request timeout. */
    private static final long RECONNECT_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** The node's own gateway takes so many operations before others help, because each costs them several messages. */
    private static final int LOCAL_LEAD = 250;

    private static final BrokerOutcome TOO_LATE = new BrokerOutcome.Unavailable("the gateway did not report in time");

    private final List<ConnectedGateway> gateways;
    private final Predicate<ConnectedGateway> missesBrokers;
    private final Timers timer;
    private final LocalShards shards;

    @GuardedBy("this")
    private final Map<ConnectedGateway, Operations> pending = new HashMap<>();

    @GuardedBy("this")
    private long lastOperationId;

    @GuardedBy("this")
    private long conclusiveFromNanos;

    OperationRouter(
            List<ConnectedGateway> gateways,
            Predicate<ConnectedGateway> missesBrokers,
            Timers timer,
            LocalShards shards) {
        this.gateways = gateways;
        this.missesBrokers = missesBrokers;
        this.shards = shards;
        this.timer = timer;
        this.conclusiveFromNanos = timer.nanoTime();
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

    @Override
    public void start(String groupId, BrokerOperation operation, Consumer<BrokerOutcome> report) {
        start(groupId, operation, Requester.UNKNOWN, report);
    }

    @Override
    public void start(String groupId, BrokerOperation operation, Requester requester, Consumer<BrokerOutcome> report) {
        if (operation instanceof BrokerOperation.Prioritize) {
            prioritize(groupId, operation, requester, report);
            return;
        }
        if (operation instanceof BrokerOperation.AskGateways) {
            var unused = askAll(groupId, operation).thenAccept(seen -> report.accept(new BrokerOutcome.Observed(seen)));
            return;
        }
        String failure;
        try {
            failure = tryStart(groupId, operation, requester, List.of(), report)
                    ? ""
                    : "no gateway is connected to the shard's leader";
        } catch (RuntimeException e) {
            LOG.atError().addKeyValue("groupId", groupId).setCause(e).log("a broker operation cannot be started");
            failure = "internal error: " + e;
        }
        if (!failure.isEmpty()) {
            report.accept(new BrokerOutcome.Unavailable(failure));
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

    void onDisconnect(ConnectedGateway gateway) {
        synchronized (this) {
            conclusiveFromNanos = timer.nanoTime() + RECONNECT_NANOS;
        }
        failAll(gateway, "the gateway disconnected");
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

    /** @param asked the gateways that have had the operation */
    private synchronized boolean tryStart(
            String groupId,
            BrokerOperation operation,
            Requester requester,
            List<ConnectedGateway> asked,
            Consumer<BrokerOutcome> report) {
        // An older gateway would misread the mark of a claim that names topics, and report the claim as another
        // cluster's.
        int levelOfClaims = shards.claimMarks(shardOf(groupId)).namesTopics()
                ? FeatureLevel.CLAIM_SUBSCRIPTIONS
                : FeatureLevel.FIRST;
        int needed = Math.max(levelOfClaims, operation.featureLevel());
        int preferred = operation instanceof BrokerOperation.ReadOffsets read && read.bestEffort()
                ? FeatureLevel.BEST_EFFORT_READS
                : needed;
        Optional<ConnectedGateway> chosen = choose(preferred, asked).or(() -> choose(needed, asked));
        chosen.ifPresent(gateway -> send(
                gateway,
                groupId,
                operation,
                requester,
                operation instanceof BrokerOperation.FenceProducer fence
                        ? orAskNext(
                                groupId,
                                fence,
                                Stream.concat(asked.stream(), Stream.of(gateway))
                                        .toList(),
                                report)
                        : report));
        return chosen.isPresent();
    }

    /** Only the gateway through which a producer ends its transactions knows its later epochs (ADR 29). */
    private Consumer<BrokerOutcome> orAskNext(
            String groupId,
            BrokerOperation.FenceProducer fence,
            List<ConnectedGateway> asked,
            Consumer<BrokerOutcome> report) {
        return outcome -> {
            if (!(outcome instanceof BrokerOutcome.Present || outcome instanceof BrokerOutcome.Unavailable)) {
                report.accept(outcome);
            } else if (!tryStart(groupId, fence, Requester.UNKNOWN, asked, report)) {
                LOG.atInfo()
                        .addKeyValue("groupId", groupId)
                        .addKeyValue("memberId", fence.producer().memberId())
                        .addKeyValue("transactionalId", fence.producer().transactionalId())
                        .log(
                                "a removed member's producer is not fenced, because no gateway can show that the open transaction is that member's");
                report.accept(outcome);
            }
        };
    }

    /** What all gateways together have seen of a classic group. */
    private synchronized CompletableFuture<ObservedGroup> askAll(String groupId, BrokerOperation question) {
        boolean conclusive = !gateways.isEmpty() && timer.nanoTime() - conclusiveFromNanos >= 0;
        CompletableFuture<ObservedGroup> all =
                CompletableFuture.completedFuture(conclusive ? ObservedGroup.NOTHING : ObservedGroup.UNKNOWN);
        for (ConnectedGateway gateway : gateways) {
            CompletableFuture<ObservedGroup> one = new CompletableFuture<>();
            send(
                    gateway,
                    groupId,
                    question,
                    Requester.UNKNOWN,
                    outcome -> one.complete(
                            outcome instanceof BrokerOutcome.Observed seen ? seen.group() : ObservedGroup.UNKNOWN));
            all = all.thenCombine(one, ObservedGroup::plus);
        }
        return all;
    }

    private synchronized void send(
            ConnectedGateway gateway,
            String groupId,
            BrokerOperation operation,
            Requester requester,
            Consumer<BrokerOutcome> report) {
        long operationId = ++lastOperationId;
        long timeoutMillis = timeoutMillis(operation);
        ClaimMarks marks = shards.claimMarks(shardOf(groupId));
        RequestedOperation task = new RequestedOperation(
                operationId, groupId, termOf(groupId), timeoutMillis - AHEAD_MILLIS, operation, marks, requester);
        Future<?> deadline = timer.after(timeoutMillis, () -> onReport(gateway, operationId, TOO_LATE));
        pending.computeIfAbsent(gateway, none -> new Operations())
                .add(task, new Pending(groupId, timer.nanoTime(), report, deadline));
        gateway.perform(task);
    }

    private static long timeoutMillis(BrokerOperation operation) {
        if (operation instanceof BrokerOperation.AskGateways) {
            return OBSERVATION_TIMEOUT_MILLIS;
        }
        if (operation instanceof BrokerOperation.ReadOffsets read) {
            return TIMEOUT_MILLIS + read.searchMillis();
        }
        return operation.isFirstJoin() ? JOIN_TIMEOUT_MILLIS : TIMEOUT_MILLIS;
    }

    private int shardOf(String groupId) {
        return new ShardRouter(shards.count()).shardOf(groupId);
    }

    private long termOf(String groupId) {
        return shards.lastTermLed(shardOf(groupId));
    }

    /** Only the gateway that holds the join can move it ahead. It may never report, so the operation ends with the join. */
    private synchronized void prioritize(
            String groupId, BrokerOperation operation, Requester requester, Consumer<BrokerOutcome> report) {
        for (ConnectedGateway gateway : gateways) {
            Long joinId = operationsOf(gateway).joins.get(groupId);
            if (joinId != null) {
                operationsOf(gateway).prioritized.put(-joinId, report);
                gateway.perform(new RequestedOperation(
                        -joinId, groupId, termOf(groupId), TIMEOUT_MILLIS, operation, ClaimMarks.NONE, requester));
            }
        }
    }

    /** Prefers gateways that are not idle, reach the brokers and keep up, then those with less to do. */
    private Optional<ConnectedGateway> choose(int featureLevel, List<ConnectedGateway> excluded) {
        return gateways.stream()
                .filter(gateway -> gateway.isReady() && !excluded.contains(gateway))
                .filter(gateway ->
                        featureLevel == FeatureLevel.FIRST || gateway.supportedFeatureLevel() >= featureLevel)
                .min(Comparator.comparing(ConnectedGateway::isIdle)
                        .thenComparing(missesBrokers::test)
                        .thenComparing(gateway -> operationsOf(gateway).isSlow(timer.nanoTime()))
                        .thenComparing(
                                gateway -> operationsOf(gateway).all.size() - (gateway.isLocal() ? LOCAL_LEAD : 0))
                        .thenComparing(ConnectedGateway::gatewayId));
    }

    private synchronized Operations operationsOf(ConnectedGateway gateway) {
        return Objects.requireNonNullElseGet(pending.get(gateway), Operations::new);
    }
}
