package io.muster.cluster.claim;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.core.value.claim.ClaimSubscription;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.broker.claim.BrokerOperationExecutor;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.coordinator.OperationExecutor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.awaitility.Awaitility;

/** The claims of one Muster cluster, one operation after the other. */
final class Claims implements AutoCloseable {
    static final int SESSION_MILLIS = 1_800_000;
    private static final int JOIN_CONNECTIONS = 200;
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final BrokerClient client;
    private final BrokerOperationExecutor executor;
    private final ClaimMarks marks;

    Claims(String bootstrap, String clusterName) {
        this(bootstrap, clusterName, new ClaimMarks(clusterName, List.of(clusterName), false));
    }

    Claims(String bootstrap, String clusterName, ClaimMarks marks) {
        this.marks = marks;
        this.client = new BrokerClient(new UpstreamConfig(List.of(bootstrap.split(",")), clusterName, Map.of()));
        this.executor = new BrokerOperationExecutor(client, JOIN_CONNECTIONS);
    }

    /** How an operation ended, and whether the lock was reported before. */
    record Ended(BrokerOutcome outcome, boolean locked) {}

    Ended run(String groupId, BrokerOperation operation) throws InterruptedException {
        LinkedBlockingQueue<BrokerOutcome> reports = new LinkedBlockingQueue<>();
        executor.start(new OperationExecutor.Task(groupId, operation, marks), () -> false, reports::add);
        boolean locked = false;
        while (true) {
            BrokerOutcome report = reports.poll(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
            if (report == null) {
                throw new AssertionError("no end of " + operation);
            }
            if (!(report instanceof BrokerOutcome.Locked)) {
                return new Ended(report, locked);
            }
            locked = true;
        }
    }

    /** All outcomes of a deferrable join, in order. */
    List<BrokerOutcome> describeAndJoin(String groupId) {
        List<BrokerOutcome> reports = new CopyOnWriteArrayList<>();
        start(groupId, new BrokerOperation.Join(SESSION_MILLIS, true), () -> false, reports::add);
        Awaitility.await().atMost(LIMIT).until(() -> reports.stream().anyMatch(BrokerOutcome::isFinal));
        return reports;
    }

    void start(String groupId, BrokerOperation operation, BooleanSupplier givenUp, Consumer<BrokerOutcome> report) {
        executor.start(new OperationExecutor.Task(groupId, operation, marks), givenUp, report);
    }

    /** Takes the claim, however often upstream's coordinator has to be asked. */
    ClaimIdentity take(String groupId) {
        return take(groupId, ClaimSubscription.NONE);
    }

    ClaimIdentity take(String groupId, ClaimSubscription subscription) {
        BrokerOperation join = new BrokerOperation.Join(SESSION_MILLIS, false, new TreeMap<>(), subscription, 0);
        return Awaitility.await()
                                .atMost(LIMIT)
                                .until(() -> run(groupId, join).outcome(), BrokerOutcome.Joined.class::isInstance)
                        instanceof BrokerOutcome.Joined joined
                ? joined.identity()
                : new ClaimIdentity("", -1);
    }

    ClaimIdentity fence(String groupId, ClaimIdentity replaced) throws InterruptedException {
        BrokerOutcome outcome = run(groupId, new BrokerOperation.Fence(replaced, SESSION_MILLIS))
                .outcome();
        if (outcome instanceof BrokerOutcome.Fenced fenced
                && fenced.inPlace()
                && fenced.identity().generation() == replaced.generation()) {
            return fenced.identity();
        }
        throw new AssertionError("not fenced in place but " + outcome);
    }

    /** Fences, and asks for an assignment of this many partitions of the test's topic. */
    BrokerOutcome.Fenced assign(String groupId, ClaimIdentity replaced, int partitions) throws InterruptedException {
        BrokerOperation fence = new BrokerOperation.Fence(
                replaced,
                SESSION_MILLIS,
                new TreeMap<>(Map.of(Offsets.TOPIC, partitions)),
                ClaimSubscription.of(List.of(Offsets.TOPIC)),
                false);
        return fenced(groupId, fence);
    }

    /** Fences, and asks for a subscription to these topics. */
    BrokerOutcome.Fenced subscribe(String groupId, ClaimIdentity replaced, boolean dropsOthers, String... topics)
            throws InterruptedException {
        return fenced(
                groupId,
                new BrokerOperation.Fence(
                        replaced, SESSION_MILLIS, new TreeMap<>(), ClaimSubscription.of(List.of(topics)), dropsOthers));
    }

    private BrokerOutcome.Fenced fenced(String groupId, BrokerOperation fence) throws InterruptedException {
        BrokerOutcome outcome = run(groupId, fence).outcome();
        if (outcome instanceof BrokerOutcome.Fenced fenced) {
            return fenced;
        }
        throw new AssertionError("not fenced but " + outcome);
    }

    BrokerOutcome heartbeat(String groupId, ClaimIdentity identity) throws InterruptedException {
        return run(groupId, new BrokerOperation.Heartbeat(identity)).outcome();
    }

    BrokerOutcome leave(String groupId, ClaimIdentity identity) throws InterruptedException {
        return run(groupId, new BrokerOperation.Leave(identity)).outcome();
    }

    @Override
    public void close() {
        client.close();
        executor.close();
    }
}
