package io.muster.admin.nodes;

import static io.muster.admin.call.CallThreads.await;

import io.grpc.Status;
import io.muster.admin.call.CallDeadlines;
import io.muster.admin.call.CallThreads;
import io.muster.admin.call.LocalNode;
import io.muster.admin.call.LocalNode.ShardState;
import io.muster.admin.call.WorkLimit;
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
    private final WorkLimit limit;

    /** Computes store digests one at a time, without delaying other requests. */
    private final WorkLimit digestLimit;

    private volatile boolean askedBefore;

    public NodeStatusCalls(
            NodeIdentity self,
            LocalNode node,
            AdminPeers peers,
            ConnectedGateways gateways,
            WorkLimit limit,
            WorkLimit digestLimit) {
        this.self = self;
        this.node = node;
        this.peers = peers;
        this.gateways = gateways;
        this.limit = limit;
        this.digestLimit = digestLimit;
    }

    AdminWire.ClusterStatusResponse ofCluster(boolean digests) {
        return clusterOf(digests ? CallThreads.all(ofAll().stream(), this::withDigests) : ofAllQuickly());
    }

    AdminWire.ClusterStatusResponse clusterOf(List<NodeState> all) {
        return NodeStatusCodec.merge(all)
                .setClusterName(self.clusterName())
                .setShards(self.configured().shards())
                .addAllNodes(all)
                .build();
    }

    /** The status of all nodes, ordered by id. A silent node costs a quarter of the caller's time, and is marked as unreachable. */
    public List<NodeState> ofAll() {
        return collect(Math.max(STATUS_TIMEOUT_MILLIS, CallDeadlines.remainingMillis(0) / 4));
    }

    /** Like {@link #ofAll}, but a silent node costs a twentieth. The first round gets more, because the nodes load classes and connect. */
    List<NodeState> ofAllQuickly() {
        long minMillis = askedBefore ? QUICK_TIMEOUT_MILLIS : STATUS_TIMEOUT_MILLIS;
        List<NodeState> all = collect(Math.max(minMillis, CallDeadlines.remainingMillis(0) / 20));
        askedBefore = true;
        return all;
    }

    /** This node gets all the time there is. That of the others begins with its answer, so its own slowness is not held against them. */
    private List<NodeState> collect(long othersMillis) {
        long maxMillis = CallDeadlines.partMillis();
        Map<Peer, CompletableFuture<NodeState>> answers = new LinkedHashMap<>();
        peers.all().forEach(peer -> answers.put(peer, CallThreads.start(() -> ask(peer.nodeId(), false, maxMillis))));
        answers.forEach((peer, answer) -> {
            if (peer.nodeId().equals(self.nodeId())) {
                await(answer);
            }
        });
        return withSlowNodesMarked(CallThreads.all(
                answers.entrySet().stream(), answer -> within(othersMillis, answer.getKey(), answer.getValue())));
    }

    private static NodeState within(long millis, Peer peer, CompletableFuture<NodeState> answer) {
        NodeState state = CallThreads.isDoneWithin(answer, millis)
                ? await(answer)
                : unreachable(peer.nodeId(), Status.DEADLINE_EXCEEDED.asRuntimeException());
        return state.toBuilder().setRpcAddress(peer.address()).build();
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
    private NodeState withDigests(NodeState state) {
        return state.getReachable()
                ? ask(state.getNodeId(), true, DIGEST_TIMEOUT_MILLIS).toBuilder()
                        .setRpcAddress(state.getRpcAddress())
                        .build()
                : state;
    }

    private NodeState ask(String nodeId, boolean digests, long timeoutMillis) {
        AdminWire.NodeStatusRequest request =
                AdminWire.NodeStatusRequest.newBuilder().setDigests(digests).build();
        try {
            NodeState state = await(peers.ask(nodeId, AdminServiceGrpc.getNodeStatusMethod(), request, timeoutMillis));
            return state.toBuilder().setReachable(state.getTrouble().isEmpty()).build();
        } catch (RuntimeException e) {
            return unreachable(nodeId, e);
        }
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

    public NodeState ofThisNode(boolean digests) {
        NodeState state = digests ? digestLimit.run(this::stateWithDigests) : limit.run(this::state);
        List<AdminWire.ShardState> shards = CallThreads.all(state.getShardsList().stream(), this::withClaims);
        return state.toBuilder().clearShards().addAllShards(shards).build();
    }

    /** A shard's own thread counts its claims. The status does not wait long for a busy one. */
    private AdminWire.ShardState withClaims(AdminWire.ShardState shard) {
        CompletableFuture<Optional<ClaimCounts>> counted = node.countClaims(shard.getShard());
        return CallThreads.isDoneWithin(counted, CLAIMS_TIMEOUT_MILLIS)
                ? await(counted).map(counts -> withCounts(shard, counts)).orElse(shard)
                : shard;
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
