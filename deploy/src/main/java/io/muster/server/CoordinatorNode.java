package io.muster.server;

import io.grpc.ServerInterceptors;
import io.muster.admin.AdminService;
import io.muster.admin.StoppedCoordinatorInterceptor;
import io.muster.admin.call.NodeEnvironment;
import io.muster.admin.health.Liveness;
import io.muster.admin.health.SamplerSetup;
import io.muster.capacity.DiskState;
import io.muster.capacity.DiskWatch;
import io.muster.capacity.MemoryPlan;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.broker.listing.CoordinatedGroupReader;
import io.muster.gateway.broker.metadata.BrokerListReader;
import io.muster.gateway.broker.metadata.BrokerRefresh;
import io.muster.gateway.broker.metadata.GroupOffsets;
import io.muster.gateway.broker.metadata.TopicSettingsReader;
import io.muster.gateway.metrics.Meters;
import io.muster.node.NodeConfig;
import io.muster.node.NodeShards;
import io.muster.node.RefusalFile;
import io.muster.node.data.ClusterMembership;
import io.muster.node.data.StartException;
import io.muster.raft.apply.FatalHandler;
import io.muster.raft.config.RaftConfig;
import io.muster.raft.config.SkippedEntry;
import io.muster.rpc.CoordinatorService;
import io.muster.rpc.PeerService;
import io.muster.rpc.RpcServer;
import io.muster.rpc.client.AdminPeers;
import io.muster.rpc.proto.AdminWire.GroupListing;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse.Certificate;
import io.muster.runtime.query.TenantUsage;
import io.muster.security.Validity;
import io.muster.server.config.MusterConfig;
import io.muster.server.monitoring.Readiness;
import io.muster.server.monitoring.ShardMeters;
import io.muster.session.LocalCoordinator;
import io.muster.session.NodeIdentity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The coordinator of a process. Its shards and services last as long as the process, so gateways still learn of each other and operators
 * get a status while a full disk keeps the {@link CoordinatorRun} stopped.
 */
final class CoordinatorNode implements AutoCloseable {
    private final MusterConfig config;
    private final ClusterMembership membership;
    private final ReleaseFloor floor;
    private final DiskWatch disk;
    private final RpcServer server;
    private final Host host;
    private final NodeShards shards;
    private final AdminService admin;
    private final RefusalFile refusals;
    private final CoordinatorSupervisor supervisor;
    private final CompletableFuture<Optional<Exception>> firstStart;
    private Optional<BrokerRefresh> refresh = Optional.empty();

    /**
     * What a coordinator gets from its process.
     *
     * @param skippedEntries entries of the Raft logs that are passed over
     * @param meters where to publish metrics, if anywhere
     * @param brokers empty if the process has no gateway, and no brokers are configured
     * @param stop stops the process cleanly, once this node has been removed
     * @param certificates those that the process uses at the moment
     * @param kerberosTrouble why Kerberos clients cannot log in through the process's gateway
     * @param isRunning whether the process has completed its start, and has not begun to stop
     */
    record Host(
            Set<SkippedEntry> skippedEntries,
            Optional<Meters> meters,
            Optional<BrokerClient> brokers,
            PidFile pidFile,
            Runnable stop,
            InstantSource wallClock,
            FatalHandler fatalHandler,
            Supplier<Map<Certificate.Kind, Validity>> certificates,
            Supplier<Optional<String>> kerberosTrouble,
            BooleanSupplier isRunning) {}

    private CoordinatorNode(
            MusterConfig config,
            ClusterMembership membership,
            ReleaseFloor floor,
            DiskWatch disk,
            RpcServer server,
            Host host) {
        this.floor = floor;
        this.config = config;
        this.membership = membership;
        this.disk = disk;
        this.server = server;
        this.host = host;
        this.shards = new NodeShards(
                new NodeConfig(
                        config.node().id(),
                        config.cluster().identity(),
                        config.cluster().takeOverClaims(),
                        config.coordinator()),
                disk,
                floor::isSupported,
                host.wallClock(),
                host.fatalHandler());
        NodeIdentity identity = membership.identity();
        AdminPeers peers = new AdminPeers(List.of(), config.cluster().credentials());
        identity.nodes().follow(directory -> peers.update(AdminPeers.of(directory)));
        MemoryPlan memory = MemoryPlan.ofThisJvm(shards.count());
        NodeEnvironment environment = new NodeEnvironment(
                config.cluster().sharedSettings(),
                host.certificates(),
                () -> NodeFactsResponse.newBuilder()
                        .setKerberosTrouble(host.kerberosTrouble().get().orElse(""))
                        .setStartingOrStopping(!host.isRunning().getAsBoolean())
                        .setBrokersHaveRacks(host.brokers()
                                .filter(client -> client.brokers().haveRacks())
                                .isPresent())
                        .build(),
                host.brokers().map(GroupOffsets::new),
                host.brokers().map(TopicSettingsReader::new),
                host.brokers().map(BrokerListReader::new),
                new SamplerSetup(
                        config.health(),
                        host.brokers().map(GroupOffsets::forSampler),
                        host.brokers()
                                .map(client -> new CoordinatedGroupReader(
                                        client, config.health().allGroups())),
                        config.health().allGroups()
                                ? () -> memory.lagHistoryBytes(usedStateBytes())
                                : memory::lagHistoryBytes,
                        config.kerberosObstacle()));
        this.admin = new AdminService(identity, shards, shards, peers, shards.gateways(), environment);
        this.refusals = RefusalFile.open(
                config.node().dataDirectory(), shards.gateways().refusals());
        for (int shard = 0; shard < shards.count(); shard++) {
            shards.leader(shard).setTopicPollInterval(config.upstream().topicPollMillis());
        }
        disk.start();
        this.supervisor = new CoordinatorSupervisor(disk, this::startRun, host.fatalHandler());
        this.firstStart = supervisor.start();
    }

    /**
     * Opens its port and begins its start; {@link #awaitStart} completes that.
     *
     * @throws StartException if a port or the data directory cannot be had, the directory belongs to another cluster, or another node is too old
     */
    static CoordinatorNode open(MusterConfig config, Host host) throws StartException {
        requireFree(config, "raft", config.self().raft());
        requireFree(config, "rpc", config.self().rpc());
        DiskWatch disk = measureDisk(config);
        ClusterMembership membership = ClusterMembership.check(config.membership());
        ReleaseFloor floor = ReleaseFloor.check(
                config.node().id(),
                membership.identity().nodes(),
                config.cluster().credentials(),
                host.fatalHandler());
        RpcServer server = listen(config, membership);
        try {
            return new CoordinatorNode(config, membership, floor, disk, server, host);
        } catch (RuntimeException e) {
            floor.close();
            server.close();
            throw e;
        }
    }

    /** Checks a port before anything is started on it, so that the error message is short. */
    private static void requireFree(MusterConfig config, String key, MusterConfig.Address listed)
            throws StartException {
        InetSocketAddress address = config.bound(listed);
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(address);
        } catch (IOException e) {
            String where = "nodes[" + config.node().id() + "]." + key + ": " + address.getHostString() + ":"
                    + address.getPort();
            throw new StartException(where + " cannot be listened on: " + e.getMessage(), e);
        }
    }

    private CoordinatorRun startRun(FatalHandler failures) throws StartException {
        requireFree(config, "raft", config.self().raft());
        host.pidFile().writeIfEmpty();
        CoordinatorRun run = CoordinatorRun.start(
                raftConfig(config, host.skippedEntries()), membership, shards, host.meters(), failures);
        run.followNodes(host.stop(), host.fatalHandler());
        return run;
    }

    /** Waits until the start has ended in any way, but no longer than this. Returns whether it has. */
    boolean endsStartWithin(Duration timeout) {
        return firstStart
                .handle((result, failure) -> true)
                .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Lets the gateways of other processes connect. */
    void serveGateways() {
        server.add(new CoordinatorService(shards.gateways(), shards, membership.identity(), server.loop()));
    }

    /**
     * Waits until the coordinator runs or waits for room on its disk, however long that takes, and then serves all calls.
     *
     * @throws StartException if it cannot start
     */
    void awaitStart() throws StartException {
        Optional<Exception> failure;
        try {
            failure = firstStart.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartException("interrupted while starting", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("the coordinator did not start", e.getCause());
        }
        if (failure.isPresent()) {
            throw failure.get() instanceof StartException known
                    ? known
                    : new StartException("the coordinator did not start: " + failure.get(), failure.get());
        }
        if (!config.node().has(MusterConfig.Role.GATEWAY)) {
            refresh = host.brokers().map(BrokerRefresh::new);
        }
        host.meters().ifPresent(meters -> ShardMeters.register(shards, meters));
        serveGateways();
        server.add(() ->
                ServerInterceptors.intercept(admin, new StoppedCoordinatorInterceptor(supervisor::isRunning, disk)));
        server.setServing(true);
        disk.listen(state -> server.setServing(state != DiskState.STOPPING));
    }

    private static DiskWatch measureDisk(MusterConfig config) throws StartException {
        try {
            return DiskWatch.of(
                    config.node().dataDirectory(),
                    config.disk(),
                    config.cluster().shards());
        } catch (IOException e) {
            throw new StartException(
                    "the free space of " + config.node().dataDirectory() + " is unknown: " + rootMessage(e), e);
        }
    }

    /** Serves only the greeting of other nodes; the other services are added once Raft runs. */
    private static RpcServer listen(MusterConfig config, ClusterMembership membership) throws StartException {
        InetSocketAddress address = config.bound(config.self().rpc());
        try {
            return new RpcServer(
                    address, config.cluster().credentials(), List.of(new PeerService(membership.identity())));
        } catch (IOException e) {
            throw new StartException(config.self().rpc() + " cannot be listened on: " + rootMessage(e), e);
        }
    }

    private static RaftConfig raftConfig(MusterConfig config, Set<SkippedEntry> skippedEntries) {
        return new RaftConfig(
                new RaftConfig.Cluster(
                        config.cluster().name(),
                        config.cluster().shards(),
                        config.cluster().credentials(),
                        config.membership().members()),
                new RaftConfig.Self(
                        config.node().id(),
                        config.node().dataDirectory(),
                        config.node().listenHost()),
                config.raft(),
                skippedEntries);
    }

    /** A coordinator is ready while it knows a leader of every shard, has caught up, no shard is stuck, and its disk is neither full nor hung. It does not need upstream. */
    void addChecks(Readiness readiness) {
        readiness.require("quorum", () -> IntStream.range(0, shards.count()).allMatch(shards::hasLeader));
        readiness.require("caught-up", shards::isCaughtUp);
        readiness.require("disk", () -> disk.reading().state() != DiskState.STOPPING);
        readiness.require("disk", () -> !shards.isDiskHung(), () -> shards.isDiskHung() ? "writes hang" : "");
        readiness.require("shards", () -> stuck().isEmpty(), () -> "the thread of shard " + stuck() + " is stuck");
        // A node that has just started may see only its own gateway, which says nothing about the brokers.
        readiness.detectOutageBy(
                () -> shards.gateways().allMissUpstream(config.cluster().nodes().size() / 2 + 1));
    }

    /** The shards whose threads are stuck, separated by commas. */
    private String stuck() {
        return IntStream.range(0, shards.count())
                .filter(shards::isStuck)
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(", "));
    }

    /** The leaders of the shards in order, as this node knows them. */
    String quorum() {
        return IntStream.range(0, shards.count())
                .mapToObj(shard ->
                        shards.hasLeader(shard) ? shards.leadership(shard).leaderId() : "nobody")
                .collect(Collectors.joining(",", "led by ", ""));
    }

    /** The groups of the shards that this node leads, as last sampled. */
    List<GroupListing> sampledGroups() {
        return admin.sampledGroups();
    }

    Liveness.Answer probe(Liveness.Probe probe) {
        return admin.probe(probe);
    }

    /** Whether a shard that this node leads has a backlog. */
    boolean isBehind() {
        return shards.isBehind();
    }

    /** By shard; none for a shard that this node does not lead. */
    List<List<TenantUsage>> tenants() {
        return IntStream.range(0, shards.count())
                .mapToObj(shard -> shards.leader(shard).tenants())
                .toList();
    }

    /** For the gateway of this process. */
    LocalCoordinator local() {
        return new LocalCoordinator(shards.gateways(), shards, membership.identity());
    }

    /** Prepares for a stop: reports the node as not serving and hands its shards to other nodes. */
    void handOver() {
        disk.close();
        server.setServing(false);
        supervisor.handOver();
    }

    @Override
    public void close() {
        floor.close();
        disk.close();
        server.close();
        admin.close();
        supervisor.close();
        membership.close();
        refusals.close();
        refresh.ifPresent(BrokerRefresh::close);
        shards.close();
    }

    static String rootMessage(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root.getMessage() == null ? root.toString() : root.getMessage();
    }

    boolean leads() {
        return !shards.led().isEmpty();
    }

    boolean holdsClaims() {
        return IntStream.range(0, shards.count())
                .anyMatch(shard -> shards.leader(shard).groupCounts().claims().held() > 0);
    }

    private long usedStateBytes() {
        return IntStream.range(0, shards.count())
                .mapToLong(shard -> shards.health(shard).stateBytes())
                .sum();
    }
}
