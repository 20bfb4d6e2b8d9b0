package io.muster.server;

import io.muster.cluster.KnownNodes;
import io.muster.cluster.NodeDirectory;
import io.muster.core.message.FeatureLevel;
import io.muster.node.data.StartException;
import io.muster.raft.apply.FatalHandler;
import io.muster.rpc.client.AdminPeers;
import io.muster.rpc.client.AdminPeers.Peer;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire.NodeState;
import io.muster.rpc.proto.AdminWire.NodeStatusRequest;
import io.muster.security.ClusterCredentials;
import io.muster.support.Scheduler;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this node from running beside one before 0.7.0, and tells its leaders when they may raise a shard to {@link FeatureLevel#FLOOR}.
 * It asks the nodes for their status until one has a shard at that level, from where there is no way back (ADR 2).
 */
final class ReleaseFloor implements AutoCloseable {
    /** The first call of a process is slow. A stopped node refuses the connection at once. */
    private static final long TIMEOUT_MILLIS = 4_000;

    private static final long PERIOD_MILLIS = 250;

    private final String nodeId;
    private final KnownNodes nodes;
    private final AdminPeers peers;
    private final Scheduler timer = new Scheduler("release-floor");
    private volatile boolean supported;
    private volatile boolean reached;

    private ReleaseFloor(String nodeId, KnownNodes nodes, @Nullable ClusterCredentials credentials) {
        this.nodeId = nodeId;
        this.nodes = nodes;
        this.peers = new AdminPeers(List.of(), credentials);
    }

    /**
     * Call it before Raft starts.
     *
     * @param fatalHandler ends the process if an older node answers later
     * @throws StartException if an older node answers now
     */
    static ReleaseFloor check(
            String nodeId, KnownNodes nodes, @Nullable ClusterCredentials credentials, FatalHandler fatalHandler)
            throws StartException {
        ReleaseFloor floor = new ReleaseFloor(nodeId, nodes, credentials);
        // Its own port is not open yet, and its address may be silent until it is.
        Optional<String> refusal = floor.askNodes(peer -> !peer.nodeId().equals(nodeId));
        if (refusal.isPresent()) {
            floor.close();
            throw new StartException(refusal.get());
        }
        floor.watch(fatalHandler);
        return floor;
    }

    /** Whether a majority of the voters has confirmed that it supports the level, while no node answered that does not. */
    boolean isSupported() {
        return supported;
    }

    private void watch(FatalHandler fatalHandler) {
        if (reached) {
            close();
            return;
        }
        timer.after(
                PERIOD_MILLIS,
                () -> askNodes(_ -> true)
                        .ifPresentOrElse(refusal -> fatalHandler.fatal(refusal, null), () -> watch(fatalHandler)));
    }

    /** Returns why this node must not run, if there is a reason. */
    private Optional<String> askNodes(Predicate<Peer> asked) {
        NodeDirectory directory = nodes.current();
        Map<String, NodeState> states = statesOf(directory, asked);
        reached = states.values().stream().anyMatch(ReleaseFloor::hasReachedFloor);
        Optional<String> older = states.entrySet().stream()
                .filter(state -> !reached && state.getValue().getSupportedFeatureLevel() < FeatureLevel.FLOOR)
                .map(Map.Entry::getKey)
                .findFirst();
        List<String> voters = directory.callable().stream()
                .filter(node -> node.state() != NodeDirectory.State.JOINING)
                .map(NodeDirectory.Node::id)
                .toList();
        long confirmed = voters.stream()
                .filter(id -> id.equals(nodeId) || states.containsKey(id))
                .count();
        supported = reached || (older.isEmpty() && confirmed > voters.size() / 2);
        return older.map(id -> "node " + id + " runs a release before 0.7.0, which cannot run beside this one."
                + " Stop all nodes and then upgrade them, or roll the cluster to 0.7.0 first");
    }

    /** Those that answer in time. A silent node does not hold up the start in a cluster that has reached the floor. */
    private Map<String, NodeState> statesOf(NodeDirectory directory, Predicate<Peer> asked) {
        peers.update(AdminPeers.of(directory));
        Map<String, NodeState> states = new ConcurrentSkipListMap<>();
        CompletableFuture<?> enough = new CompletableFuture<>();
        CompletableFuture<?>[] calls = peers.all().stream()
                .filter(asked)
                .map(peer -> peers.ask(
                                peer.nodeId(),
                                AdminServiceGrpc.getNodeStatusMethod(),
                                NodeStatusRequest.getDefaultInstance(),
                                TIMEOUT_MILLIS)
                        .thenAccept(state -> {
                            states.put(peer.nodeId(), state);
                            if (hasReachedFloor(state)) {
                                enough.complete(null);
                            }
                        }))
                .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.anyOf(enough, CompletableFuture.allOf(calls).exceptionally(_ -> null))
                .join();
        return states;
    }

    private static boolean hasReachedFloor(NodeState node) {
        return node.getShardsList().stream().anyMatch(shard -> shard.getFeatureLevel() >= FeatureLevel.FLOOR);
    }

    @Override
    public void close() {
        timer.close();
        peers.close();
    }
}
