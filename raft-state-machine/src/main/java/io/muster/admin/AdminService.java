package io.muster.admin;

import com.google.protobuf.Message;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.muster.core.message.Command;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupCommand.MemberKey;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsCommand;
import io.muster.rpc.client.AdminPeers;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.transport.ErrorDetails;
import io.muster.session.BrokerOffsets;
import io.muster.session.ConnectedGateways;
import io.muster.session.LocalShards;
import io.muster.session.NodeIdentity;
import io.muster.support.DaemonThreads;
import io.muster.wire.AdminGroupCodec;
import io.muster.wire.ListenersCodec;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Answers operators for the whole cluster, forwarding requests to other nodes where needed. */
public final class AdminService implements BindableService, AutoCloseable {
    private final NodeIdentity self;
    private final LocalShards shards;
    private final LocalNode node;
    private final AdminPeers peers;
    private final ExecutorService threads = Executors.newFixedThreadPool(2, DaemonThreads.named("admin"));

    /** Snapshots and transfers take seconds, and must not delay a status. */
    private final ExecutorService slowThreads = Executors.newFixedThreadPool(2, DaemonThreads.named("admin-slow"));

    private final NodeStatusCalls states;
    private final DoctorCalls doctor;
    private final LeaderCalls leaders;
    private final GroupSources groups;
    private final ListGroupsCalls pages;
    private final WatchCalls watches;
    private final ExplainCalls explanations;
    private final BackupCalls backups;
    private volatile LagCalls lags = new LagCalls(Optional.empty());

    /** @param gateways those that are connected to this node */
    public AdminService(
            NodeIdentity self, LocalShards shards, LocalNode node, AdminPeers peers, ConnectedGateways gateways) {
        this.self = self;
        this.shards = shards;
        this.node = node;
        this.backups = new BackupCalls(node);
        this.peers = peers;
        this.states = new NodeStatusCalls(self, node, peers, gateways, threads);
        this.doctor = new DoctorCalls(peers, gateways);
        this.leaders = new LeaderCalls(self, shards, peers);
        this.groups = new GroupSources(self.nodeId(), shards, node, peers);
        this.pages = new ListGroupsCalls(shards.count(), node, leaders);
        this.explanations = new ExplainCalls(groups, leaders, gateways.refusals(), this::lag);
        this.watches = new WatchCalls(groups, () -> clusterStatus(AdminWire.ClusterStatusRequest.getDefaultInstance()));
    }

    /** Lets this node answer GroupLag, which it otherwise refuses. */
    public void readLagFrom(BrokerOffsets offsets) {
        lags = new LagCalls(Optional.of(offsets));
    }

    /** Sets what {@code muster doctor} learns of this process. Call it before the service is served. */
    public void describe(NodeEnvironment environment) {
        doctor.describe(environment);
    }

    @Override
    public ServerServiceDefinition bindService() {
        MethodTable methods = new MethodTable(AdminServiceGrpc.getServiceDescriptor());
        addClusterMethods(methods);
        new NodeCalls(self, node, states, leaders, peers).addTo(methods);
        addGroupMethods(methods);
        addExplainMethods(methods);
        return methods.build();
    }

    @Override
    public void close() {
        watches.close();
        explanations.close();
        backups.close();
        threads.shutdownNow();
        slowThreads.shutdownNow();
        states.close();
        peers.close();
    }

    // ---- cluster

    private void addClusterMethods(MethodTable methods) {
        doctor.addTo(methods, () -> clusterStatus(AdminWire.ClusterStatusRequest.getDefaultInstance()));
        methods.add(AdminServiceGrpc.getClusterStatusMethod(), this::clusterStatus)
                .add(AdminServiceGrpc.getNodeStatusMethod(), request -> states.ofThisNode(request.getDigests()))
                .add(AdminServiceGrpc.getTransferLeadershipMethod(), this::transferLeadership)
                .add(AdminServiceGrpc.getTakeSnapshotMethod(), this::takeSnapshot)
                .addStream(AdminServiceGrpc.getBackupMethod(), backups::start)
                .add(AdminServiceGrpc.getRaiseFeatureLevelMethod(), this::raiseFeatureLevel)
                .add(AdminServiceGrpc.getListGroupsMethod(), pages::list)
                .addStream(AdminServiceGrpc.getWatchClusterMethod(), (request, out) -> watches.watchCluster(out));
    }

    private CompletableFuture<AdminWire.ClusterStatusResponse> clusterStatus(AdminWire.ClusterStatusRequest request) {
        return (request.getDigests() ? states.ofAll(true) : states.ofAllQuickly())
                .thenApply(all -> ListenersCodec.merge(all)
                        .setClusterName(self.clusterName())
                        .setShards(shards.count())
                        .addAllNodes(all)
                        .build());
    }

    private CompletableFuture<AdminWire.TransferLeadershipResponse> transferLeadership(
            AdminWire.TransferLeadershipRequest request) {
        if (!request.getToNodeId().isEmpty() && !peers.knows(request.getToNodeId())) {
            throw AdminErrors.invalid("to_node_id", "there is no node " + request.getToNodeId());
        }
        return leaders.ask(
                AdminServiceGrpc.getTransferLeadershipMethod(),
                request.getShard(),
                request,
                led -> CallDeadlines.supply(() -> transfer(led), slowThreads));
    }

    private AdminWire.TransferLeadershipResponse transfer(AdminWire.TransferLeadershipRequest request) {
        try {
            node.transferLeadership(request.getShard(), request.getToNodeId());
        } catch (IOException e) {
            throw Status.ABORTED.withDescription(e.getMessage()).withCause(e).asRuntimeException();
        }
        return AdminWire.TransferLeadershipResponse.newBuilder()
                .setLeaderId(shards.leadership(request.getShard()).leaderId())
                .build();
    }

    private CompletableFuture<AdminWire.TakeSnapshotResponse> takeSnapshot(AdminWire.TakeSnapshotRequest request) {
        if (request.hasShard() && (request.getShard() < 0 || request.getShard() >= shards.count())) {
            return leaders.noSuchShard(request.getShard());
        }
        return CallDeadlines.supply(() -> snapshot(request), slowThreads);
    }

    private AdminWire.TakeSnapshotResponse snapshot(AdminWire.TakeSnapshotRequest request) {
        AdminWire.TakeSnapshotResponse.Builder response = AdminWire.TakeSnapshotResponse.newBuilder();
        for (int shard = 0; shard < shards.count(); shard++) {
            if (request.hasShard() && request.getShard() != shard) {
                continue;
            }
            CallDeadlines.requireNotCancelled();
            try {
                response.addSnapshots(AdminWire.TakeSnapshotResponse.Taken.newBuilder()
                        .setShard(shard)
                        .setIndex(node.takeSnapshot(shard)));
            } catch (IOException e) {
                throw Status.ABORTED
                        .withDescription(e.getMessage())
                        .withCause(e)
                        .asRuntimeException();
            }
        }
        return response.build();
    }

    private CompletableFuture<AdminWire.RaiseFeatureLevelResponse> raiseFeatureLevel(
            AdminWire.RaiseFeatureLevelRequest request) {
        OptionalInt forwarded = ForwardingHeader.shardOf(request);
        return forwarded.isPresent()
                ? raise(forwarded.getAsInt(), request)
                : states.ofAll(false).thenComposeAsync(all -> raiseEveryShard(request, all), CallDeadlines.sameCall());
    }

    /** Raises every shard's feature level, provided that all nodes confirm that they support it. */
    private CompletableFuture<AdminWire.RaiseFeatureLevelResponse> raiseEveryShard(
            AdminWire.RaiseFeatureLevelRequest request, List<AdminWire.NodeState> nodes) {
        Optional<String> obstacle = FeatureLevelRules.obstacle(nodes, request.getLevel());
        if (obstacle.isPresent()) {
            return LeaderCalls.failed(Status.FAILED_PRECONDITION, obstacle.get());
        }
        int level = request.getLevel() == 0 ? FeatureLevelRules.common(nodes) : request.getLevel();
        CompletableFuture<AdminWire.RaiseFeatureLevelResponse> all = CompletableFuture.completedFuture(
                AdminWire.RaiseFeatureLevelResponse.newBuilder().setLevel(level).build());
        for (int shard = 0; shard < shards.count(); shard++) {
            AdminWire.RaiseFeatureLevelRequest each = AdminWire.RaiseFeatureLevelRequest.newBuilder()
                    .setLevel(level)
                    .build();
            int next = shard;
            all = all.thenComposeAsync(unused -> raise(next, each), CallDeadlines.sameCall());
        }
        return all;
    }

    private CompletableFuture<AdminWire.RaiseFeatureLevelResponse> raise(
            int shard, AdminWire.RaiseFeatureLevelRequest request) {
        return leaders.ask(
                AdminServiceGrpc.getRaiseFeatureLevelMethod(),
                shard,
                request,
                led -> shards.raiseFeatureLevel(shard, led.getLevel())
                        .thenApply(AdminErrors::requireDone)
                        .thenApply(done -> AdminWire.RaiseFeatureLevelResponse.newBuilder()
                                .setLevel(led.getLevel())
                                .build()));
    }

    // ---- groups

    private void addGroupMethods(MethodTable methods) {
        methods.addStream(
                AdminServiceGrpc.getWatchGroupMethod(),
                (request, out) ->
                        watches.watchGroup(required(request.getGroupId()), LeaderCalls.isForwarded(request), out));
        addGroupMethod(
                methods,
                AdminServiceGrpc.getDescribeGroupMethod(),
                AdminWire.GroupRequest::getGroupId,
                request -> groups.describe(request.getGroupId(), threads));
        addGroupMethod(
                methods,
                AdminServiceGrpc.getInspectGroupMethod(),
                AdminWire.InspectGroupRequest::getGroupId,
                request -> groups.inspect(request.getGroupId(), threads));
        methods.add(AdminServiceGrpc.getGroupLagMethod(), this::lag);
        addGroupMethod(
                methods,
                AdminServiceGrpc.getGroupHistoryMethod(),
                AdminWire.GroupRequest::getGroupId,
                request -> submit(new GroupCommand.History(request.getGroupId()))
                        .thenApply(response -> history((Response.GroupHistory) response)));
        addGroupMethod(
                methods,
                AdminServiceGrpc.getDeleteGroupMethod(),
                AdminWire.GroupRequest::getGroupId,
                request -> change(new GroupCommand.Delete(request.getGroupId())));
        addGroupMethod(
                methods,
                AdminServiceGrpc.getReleaseGroupMethod(),
                AdminWire.GroupRequest::getGroupId,
                request -> change(new GroupCommand.Release(request.getGroupId())));
        addGroupMethod(
                methods,
                AdminServiceGrpc.getResetTopologyMethod(),
                AdminWire.GroupRequest::getGroupId,
                request -> change(new StreamsCommand.ResetTopology(request.getGroupId())));
        addGroupMethod(
                methods,
                AdminServiceGrpc.getRemoveMemberMethod(),
                AdminWire.RemoveMemberRequest::getGroupId,
                request -> change(new GroupCommand.RemoveMembers(
                        request.getGroupId(),
                        List.of(new MemberKey(request.getMemberId(), request.getInstanceId())),
                        true)));
    }

    private void addExplainMethods(MethodTable methods) {
        methods.add(AdminServiceGrpc.getExplainGroupMethod(), request -> explanations.explain(checked(request)))
                .add(
                        AdminServiceGrpc.getListRefusalsMethod(),
                        request -> CompletableFuture.completedFuture(explanations.refusals(checked(request))));
        addGroupMethod(
                methods, AdminServiceGrpc.getWhatIfMethod(), AdminWire.WhatIfRequest::getGroupId, explanations::whatIf);
        addGroupMethod(
                methods,
                AdminServiceGrpc.getFreezeGroupMethod(),
                AdminWire.FreezeGroupRequest::getGroupId,
                request -> change(new GroupCommand.Freeze(
                        request.getGroupId(), request.getDurationMillis(), request.getKeepLost(), request.getNote())));
        addGroupMethod(
                methods,
                AdminServiceGrpc.getThawGroupMethod(),
                AdminWire.GroupRequest::getGroupId,
                request -> change(new GroupCommand.Thaw(request.getGroupId())));
    }

    private static AdminWire.GroupRequest checked(AdminWire.GroupRequest request) {
        required(request.getGroupId());
        return request;
    }

    private CompletableFuture<AdminWire.GroupLagResponse> lag(AdminWire.GroupRequest request) {
        return describe(request).thenCompose(lags::of);
    }

    /** The group from its leader, for calls that go on at this node. */
    private CompletableFuture<AdminWire.GroupDetails> describe(AdminWire.GroupRequest request) {
        return leaders.ask(
                AdminServiceGrpc.getDescribeGroupMethod(),
                groups.shardOf(required(request.getGroupId())),
                request,
                led -> groups.describe(led.getGroupId(), threads));
    }

    private <Q extends Message, A> void addGroupMethod(
            MethodTable methods,
            MethodDescriptor<Q, A> method,
            Function<Q, String> groupId,
            Function<Q, CompletableFuture<A>> here) {
        methods.add(
                method, leaders.atLeader(method, request -> groups.shardOf(required(groupId.apply(request))), here));
    }

    /** Kafka's protocol cannot carry a longer string. */
    private static String required(String groupId) {
        if (groupId.isEmpty() || groupId.length() > Short.MAX_VALUE) {
            throw AdminErrors.invalid("group_id", "a group id has 1 to " + Short.MAX_VALUE + " characters");
        }
        return groupId;
    }

    private static AdminWire.GroupHistoryResponse history(Response.GroupHistory history) {
        return AdminWire.GroupHistoryResponse.newBuilder()
                .addAllEntries(AdminGroupCodec.encode(history.entries()))
                .build();
    }

    private CompletableFuture<AdminWire.GroupResponse> change(Command command) {
        return submit(command).thenApply(response -> AdminWire.GroupResponse.getDefaultInstance());
    }

    /** Decides here; a refusal becomes gRPC's status. */
    private CompletableFuture<Response> submit(Command command) {
        return shards.submit(command)
                .thenApply(response ->
                        AdminErrors.requireDone(response, ErrorDetails.resource("group", command.groupId())));
    }
}
