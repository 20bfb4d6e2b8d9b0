package io.muster.admin.nodes;

import io.grpc.Status;
import io.muster.admin.call.CallDeadlines;
import io.muster.admin.call.LocalNode;
import io.muster.admin.call.LocalNode.ShardState;
import io.muster.capacity.ShardSizes;
import io.muster.core.message.FeatureLevel;
import io.muster.rpc.client.AdminPeers;
import io.muster.rpc.client.AdminPeers.Peer;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.NodeState;
import io.muster.rpc.transport.ErrorDetails;
import io.muster.runtime.query.ClaimCounts;
import io.muster.session.ConnectedGateways;
import io.muster.session.NodeIdentity;
import io.muster.support.MusterVersion;
import io.muster.wire.WarningCodec;
import java.io.IOException;
import java.net.NoRouteToHostException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Collects the status of this node and its peers. */
public final class NodeStatusCalls {
    /** How Netty's native transport begins a message, as in {@code finishConnect(..) failed with error(-111): }. */
    private static final Pattern NATIVE_CALL = Pattern.compile("^\\w+\\(\\.\\.\\) failed[^:]*: ");

    private static final Pattern SILENT_CONNECTION = Pattern.compile("(?i)connection timed out|keepalive failed");

    /** The least that a node gets, as far as the caller's deadline allows. */
    private static final long STATUS_TIMEOUT_MILLIS = 3_000;

    private static final long QUICK_TIMEOUT_MILLIS = 1_000;
    private static final long DIGEST_TIMEOUT_MILLIS = 600_000;
    private static final long CLAIMS_TIMEOUT_MILLIS = 500;

    private final NodeIdentity self;
    private final LocalNode node;
    private final AdminPeers peers;
    private final ConnectedGateways gateways;
    private final Executor threads;

    /** Computes store digests one at a time, without delaying other requests. */
    private final Executor digestThread;

    private volatile boolean askedBefore;

    public NodeStatusCalls(
            NodeIdentity self,
            LocalNode node,
            AdminPeers peers,
            ConnectedGateways gateways,
            Executor threads,
            Executor digestThread) {
        this.self = self;
        this.node = node;
        this.peers = peers;
        this.gateways = gateways;
        this.threads = threads;
        this.digestThread = digestThread;
    }

    CompletableFuture<AdminWire.ClusterStatusResponse> ofCluster(boolean digests) {
        return (digests ? ofAll().thenComposeAsync(this::withDigests, CallDeadlines.sameCall()) : ofAllQuickly())
                .thenApply(this::clusterOf);
    }

    AdminWire.ClusterStatusResponse clusterOf(List<NodeState> all) {
        return NodeStatusCodec.merge(all)
                .setClusterName(self.clusterName())
                .setShards(self.configured().shards())
                .addAllNodes(all)
                .build();
    }

    /** The status of all nodes, ordered by id. A silent node costs a quarter of the caller's time, and is marked as unreachable. */
    public CompletableFuture<List<NodeState>> ofAll() {
        return collect(Math.max(STATUS_TIMEOUT_MILLIS, CallDeadlines.remainingMillis(0) / 4));
    }

    /** Like {@link #ofAll}, but a silent node costs a twentieth. The first round gets more, because the nodes load classes and connect. */
    CompletableFuture<List<NodeState>> ofAllQuickly() {
        long minMillis = askedBefore ? QUICK_TIMEOUT_MILLIS : STATUS_TIMEOUT_MILLIS;
        return collect(Math.max(minMillis, CallDeadlines.remainingMillis(0) / 20))
                .whenComplete((all, failure) -> askedBefore = true);
    }

    /** This node gets all the time there is. That of the others begins with its answer, so its own slowness is not held against them. */
    private CompletableFuture<List<NodeState>> collect(long othersMillis) {
        long maxMillis = CallDeadlines.partMillis();
        Map<Peer, CompletableFuture<NodeState>> answers = new LinkedHashMap<>();
        peers.all().forEach(peer -> answers.put(peer, ask(peer.nodeId(), false, maxMillis)));
        CompletableFuture<?> own = CallDeadlines.all(answers.entrySet().stream()
                .filter(answer -> answer.getKey().nodeId().equals(self.nodeId()))
                .map(Map.Entry::getValue));
        return own.thenCompose(answered -> CallDeadlines.all(answers.entrySet().stream()
                        .map(answer -> within(othersMillis, answer.getKey(), answer.getValue()))))
                .thenApply(this::withSlowNodesMarked);
    }

    private static CompletableFuture<NodeState> within(long millis, Peer peer, CompletableFuture<NodeState> answer) {
        NodeState timedOut = unreachable(peer.nodeId(), Status.DEADLINE_EXCEEDED.asRuntimeException());
        return answer.completeOnTimeout(timedOut, millis, TimeUnit.MILLISECONDS)
                .thenApply(
                        state -> state.toBuilder().setRpcAddress(peer.address()).build());
    }

    private List<NodeState> withSlowNodesMarked(List<NodeState> all) {
        Set<String> running = new HashSet<>(Set.of(self.nodeId()));
        for (NodeState state : all) {
            running.addAll(state.getLiveFollowersList());
            state.getShardsList().forEach(shard -> running.add(shard.getLeaderId()));
        }
        return all.stream()
                .map(state -> state.toBuilder()
                        .setSlow(state.getTimedOut() && running.contains(state.getNodeId()))
                        .build())
                .toList();
    }

    /** Only a node that answers at all gets the time that digests take. */
    private CompletableFuture<List<NodeState>> withDigests(List<NodeState> all) {
        return CallDeadlines.all(all.stream()
                .map(state -> state.getReachable()
                        ? ask(state.getNodeId(), true, DIGEST_TIMEOUT_MILLIS)
                                .thenApply(next -> next.toBuilder()
                                        .setRpcAddress(state.getRpcAddress())
                                        .build())
                        : CompletableFuture.completedFuture(state)));
    }

    private CompletableFuture<NodeState> ask(String nodeId, boolean digests, long timeoutMillis) {
        return peers.ask(
                        nodeId,
                        AdminServiceGrpc.getNodeStatusMethod(),
                        AdminWire.NodeStatusRequest.newBuilder()
                                .setDigests(digests)
                                .build(),
                        timeoutMillis)
                .exceptionally(failure -> unreachable(nodeId, failure))
                .thenApply(state -> state.toBuilder()
                        .setReachable(state.getTrouble().isEmpty())
                        .build());
    }

    /** A node whose coordinator is stopped names its disk in the refusal. */
    private static NodeState unreachable(String nodeId, Throwable failure) {
        Status status = Status.fromThrowable(failure);
        NodeState.Builder state = NodeState.newBuilder()
                .setNodeId(nodeId)
                .setTrouble(failureReason(status))
                .setTimedOut(isTimeout(status));
        ErrorDetails.find(failure, AdminWire.DiskStatus.class).ifPresent(state::setDisk);
        return state.build();
    }

    /** Why a node did not answer. gRPC describes every failed connection as "io exception", so its cause says more. */
    static String failureReason(Status status) {
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return "no answer in time";
        }
        if (status.getCause() instanceof NoRouteToHostException) {
            return "no route to host"; // the native transport gives it the message "null"
        }
        if (status.getCause() instanceof IOException cause && cause.getMessage() != null) {
            return NATIVE_CALL.matcher(cause.getMessage()).replaceFirst("");
        }
        return status.getDescription() == null
                ? "the call ended with " + status.getCode()
                : status.getCode() + ": " + status.getDescription();
    }

    /** Whether a node was silent: until the deadline, or until its connection was given up. */
    static boolean isTimeout(Status status) {
        return status.getCode() == Status.Code.DEADLINE_EXCEEDED
                || SILENT_CONNECTION.matcher(failureReason(status)).find();
    }

    public CompletableFuture<NodeState> ofThisNode(boolean digests) {
        CompletableFuture<NodeState> state = digests
                ? CallDeadlines.supply(this::stateWithDigests, digestThread)
                : CallDeadlines.supply(this::state, threads);
        return state.thenCompose(this::withClaims);
    }

    private CompletableFuture<NodeState> withClaims(NodeState state) {
        return CallDeadlines.all(state.getShardsList().stream().map(this::withClaims))
                .thenApply(shards ->
                        state.toBuilder().clearShards().addAllShards(shards).build());
    }

    /** A shard's own thread counts its claims. The status does not wait long for a busy one. */
    private CompletableFuture<AdminWire.ShardState> withClaims(AdminWire.ShardState shard) {
        return node.countClaims(shard.getShard())
                .completeOnTimeout(Optional.empty(), CLAIMS_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .thenApply(counts -> counts.isEmpty() ? shard : withCounts(shard, counts.get()));
    }

    private static AdminWire.ShardState withCounts(AdminWire.ShardState shard, ClaimCounts counts) {
        return shard.toBuilder()
                .setClaims(AdminWire.ClaimCounts.newBuilder()
                        .setHeld(counts.held())
                        .setWaiting(counts.waiting())
                        .setInTrouble(counts.failing()))
                .build();
    }

    private NodeState stateWithDigests() {
        NodeState.Builder state = state().toBuilder();
        for (AdminWire.ShardState.Builder shard : state.getShardsBuilderList()) {
            CallDeadlines.requireNotCancelled();
            shard.setStoreDigest(node.storeDigest(shard.getShard()));
        }
        return state.build();
    }

    private NodeState state() {
        NodeState.Builder state = NodeState.newBuilder();
        node.disk()
                .map(NodeStatusCodec::encode)
                .ifPresent(disk -> state.setDisk(disk.toBuilder().setHung(node.isDiskHung())));
        gateways.limits().forEach((id, limits) -> state.putGatewayLimits(id, NodeStatusCodec.encode(limits)));
        gateways.warnings().forEach(warning -> WarningCodec.describe(warning, state));
        return state.setNodeId(self.nodeId())
                .setReachable(true)
                .addAllLiveFollowers(node.liveFollowers())
                .setGateways(gateways.count())
                .addAllGatewayListeners(NodeStatusCodec.encode(gateways.presences()))
                .putAllGatewayFeatureLevels(gateways.featureLevels())
                .setVersion(MusterVersion.current())
                .setCommit(MusterVersion.commit())
                .setSupportedFeatureLevel(FeatureLevel.SUPPORTED)
                .addAllShards(node.shardStates().stream().map(this::encode).toList())
                .build();
    }

    private AdminWire.ShardState encode(ShardState state) {
        ShardSizes sizes = node.sizes(state.shard());
        return NodeStatusCodec.encode(node.health(state.shard()))
                .setShard(state.shard())
                .setRole(state.role())
                .setLeaderId(state.leaderId())
                .setTerm(state.term())
                .setAppliedIndex(state.appliedIndex())
                .setCommitIndex(state.commitIndex())
                .setSnapshotIndex(state.snapshotIndex())
                .setLeaderChanges(state.leaderChanges())
                .setFeatureLevel(state.featureLevel())
                .setLogBytes(sizes.logBytes())
                .setSnapshotBytes(sizes.snapshotBytes())
                .setStoreBytes(sizes.storeBytes())
                .build();
    }
}
