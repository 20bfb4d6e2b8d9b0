package io.muster.gateway.broker.claim;

import io.muster.core.message.ClaimOperation;
import io.muster.core.message.ClaimOutcome;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.broker.BrokerNetwork;
import io.muster.gateway.broker.CoordinatorLookup;
import io.muster.gateway.broker.KnownBrokers;
import io.muster.gateway.coordinator.ClaimExecutor;
import io.muster.support.ThreadOwner;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.Node;

/**
 * Executes claim operations on the upstream group coordinators with Muster's own principal. One thread drives them all and never
 * blocks. Each broker has connections and queues of its own, so no broker's silence holds up what is for another.
 */
public final class BrokerClaimExecutor implements ClaimExecutor, AutoCloseable {
    private static final ClaimOutcome STOPPING = new ClaimOutcome.Unavailable("the gateway is stopping");

    private final ThreadOwner owner = new ThreadOwner();
    private final BrokerNetwork network;
    private final BrokerClaims.Shared shared;
    private final CoordinatorLookup coordinators;
    private final Map<Node, BrokerClaims> brokers = new HashMap<>();
    private final Set<ClaimTask> running = ConcurrentHashMap.newKeySet();
    private final Map<String, ClaimTask> latestJoins = new HashMap<>();
    private final EpochBumps bumps = new EpochBumps();
    private volatile boolean closed;

    /** @param joinConnections the most connections for first joins, per broker; at least 1 */
    public BrokerClaimExecutor(BrokerNetwork network, KnownBrokers known, String claimName, int joinConnections) {
        this.network = network;
        this.shared = new BrokerClaims.Shared(
                network,
                claimName,
                new SessionTimeouts(),
                joinConnections,
                new SeekRequests(network, known),
                new ProducerFencer(network, known, bumps));
        this.coordinators = new CoordinatorLookup(network, known);
    }

    public BrokerClaimExecutor(BrokerClient client, int joinConnections) {
        this(client, client.brokers(), client.config().claimName(), joinConnections);
    }

    @Override
    public void start(Task asked, BooleanSupplier givenUp, Consumer<ClaimOutcome> report) {
        if (asked.operation() instanceof ClaimOperation.Prioritize) {
            network.execute(() -> prioritize(asked.groupId(), report));
            return;
        }
        ClaimTask task = new ClaimTask(asked, givenUp, report);
        running.add(task);
        if (closed) {
            end(task, STOPPING);
        } else {
            network.execute(() -> execute(task));
        }
    }

    @Override
    public void onEpochBump(long producerId, int endedEpoch) {
        bumps.add(producerId, endedEpoch);
    }

    /** Reports all operations as unavailable. The network must be closed first, so that they send nothing afterwards. */
    @Override
    public void close() {
        closed = true;
        running.forEach(task -> end(task, STOPPING));
    }

    private void prioritize(String groupId, Consumer<ClaimOutcome> report) {
        ClaimTask join = latestJoins.get(groupId);
        if (join != null) {
            join.prioritized().complete(report);
        }
    }

    private void execute(ClaimTask task) {
        assert owner.isCurrent();
        if (task.operation() instanceof ClaimOperation.Join) {
            latestJoins.put(task.groupId(), task);
        }
        var unused = coordinators
                .find(task.groupId())
                .thenCompose(coordinator -> broker(coordinator).execute(task))
                .exceptionally(task::outcomeOf)
                .thenAccept(outcome -> {
                    latestJoins.remove(task.groupId(), task);
                    if (!isHeld(outcome)) {
                        // The group may have moved, or is not asked about again.
                        coordinators.forget(task.groupId());
                    }
                    end(task, outcome);
                });
    }

    private static boolean isHeld(ClaimOutcome outcome) {
        return outcome instanceof ClaimOutcome.Joined
                || outcome instanceof ClaimOutcome.Fenced
                || outcome instanceof ClaimOutcome.HeartbeatOk;
    }

    private void end(ClaimTask task, ClaimOutcome outcome) {
        running.remove(task);
        task.report(outcome);
    }

    private BrokerClaims broker(Node node) {
        return brokers.computeIfAbsent(node, added -> new BrokerClaims(added, shared));
    }
}
