package io.muster.rpc;

import io.grpc.Status;
import io.muster.core.FeatureLevel;
import io.muster.rpc.LocalNode.ShardState;
import io.muster.rpc.client.AdminPeers;
import io.muster.rpc.client.AdminPeers.Peer;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.transport.DaemonThreads;
import io.muster.runtime.ClaimCounts;
import io.muster.session.ConnectedGateways;
import io.muster.session.NodeIdentity;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Collects the status of this node and its peers. */
final class NodeStates implements AutoCloseable {
    private static final long STATUS_TIMEOUT_MILLIS = 3_000;
    private static final long DIGEST_TIMEOUT_MILLIS = 600_000;
    private static final long CLAIMS_TIMEOUT_MILLIS = 500;

    private final NodeIdentity self;
    private final LocalNode node;
    private final AdminPeers peers;
    private final ConnectedGateways gateways;
    private final Executor threads;

    /** Computes store digests one at a time, without delaying other requests. */
    private final ExecutorService digesting = Executors.newSingleThreadExecutor(DaemonThreads.named("admin-digest"));

    NodeStates(NodeIdentity self, LocalNode node, AdminPeers peers, ConnectedGateways gateways, Executor threads) {
        this.self = self;
        this.node = node;
        this.peers = peers;
        this.gateways = gateways;
        this.threads = threads;
    }

    /** The status of all nodes, ordered by id. A node that does not answer is marked as unreachable. */
    CompletableFuture<List<AdminWire.NodeState>> ofAll(boolean digests) {
        List<CompletableFuture<AdminWire.NodeState>> states =
                peers.all().stream().map(peer -> ofPeer(peer, digests)).toList();
        return CompletableFuture.allOf(states.toArray(CompletableFuture<?>[]::new))
                .thenApply(
                        unused -> states.stream().map(CompletableFuture::join).toList());
    }

    private CompletableFuture<AdminWire.NodeState> ofPeer(Peer peer, boolean digests) {
        return peers.ask(
                        peer.nodeId(),
                        AdminServiceGrpc.getNodeStatusMethod(),
                        AdminWire.NodeStatusRequest.newBuilder()
                                .setDigests(digests)
                                .build(),
                        digests ? DIGEST_TIMEOUT_MILLIS : STATUS_TIMEOUT_MILLIS)
                .exceptionally(failure -> AdminWire.NodeState.newBuilder()
                        .setNodeId(peer.nodeId())
                        .setTrouble(Status.fromThrowable(failure).getCode() + ": "
                                + Status.fromThrowable(failure).getDescription())
                        .build())
                .thenApply(state -> state.toBuilder()
                        .setRpcAddress(peer.address())
                        .setReachable(state.getTrouble().isEmpty())
                        .build());
    }

    /** The status of this node. */
    CompletableFuture<AdminWire.NodeState> ofThis(boolean digests) {
        CompletableFuture<AdminWire.NodeState> state = digests
                ? CompletableFuture.supplyAsync(this::stateWithDigests, digesting)
                : CompletableFuture.supplyAsync(this::state, threads);
        return state.thenCompose(this::withClaims);
    }

    /** A shard's own thread counts its claims. The status does not wait long for a busy one. */
    private CompletableFuture<AdminWire.NodeState> withClaims(AdminWire.NodeState state) {
        List<CompletableFuture<AdminWire.ShardState>> shards = state.getShardsList().stream()
                .map(shard -> node.countClaims(shard.getShard())
                        .completeOnTimeout(Optional.empty(), CLAIMS_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                        .thenApply(counts ->
                                counts.map(some -> withCounts(shard, some)).orElse(shard)))
                .toList();
        return CompletableFuture.allOf(shards.toArray(CompletableFuture<?>[]::new))
                .thenApply(unused -> state.toBuilder()
                        .clearShards()
                        .addAllShards(
                                shards.stream().map(CompletableFuture::join).toList())
                        .build());
    }

    private static AdminWire.ShardState withCounts(AdminWire.ShardState shard, ClaimCounts counts) {
        return shard.toBuilder()
                .setClaims(AdminWire.ClaimCounts.newBuilder()
                        .setHeld(counts.held())
                        .setWaiting(counts.waiting())
                        .setInTrouble(counts.inTrouble()))
                .build();
    }

    private AdminWire.NodeState stateWithDigests() {
        AdminWire.NodeState.Builder state = state().toBuilder();
        for (AdminWire.ShardState.Builder shard : state.getShardsBuilderList()) {
            shard.setStoreDigest(node.storeDigest(shard.getShard()));
        }
        return state.build();
    }

    private AdminWire.NodeState state() {
        return AdminWire.NodeState.newBuilder()
                .setNodeId(self.nodeId())
                .setReachable(true)
                .setGateways(gateways.count())
                .addAllGatewayTroubles(gateways.troubles())
                .setSupportedFeatureLevel(FeatureLevel.SUPPORTED)
                .addAllShards(
                        node.shardStates().stream().map(NodeStates::encode).toList())
                .build();
    }

    private static AdminWire.ShardState encode(ShardState state) {
        return AdminWire.ShardState.newBuilder()
                .setShard(state.shard())
                .setRole(state.role())
                .setLeaderId(state.leaderId())
                .setTerm(state.term())
                .setAppliedIndex(state.log().appliedIndex())
                .setCommitIndex(state.log().commitIndex())
                .setSnapshotIndex(state.log().snapshotIndex())
                .setLeaderChanges(state.leaderChanges())
                .setFeatureLevel(state.featureLevel())
                .build();
    }

    @Override
    public void close() {
        digesting.shutdownNow();
    }
}
