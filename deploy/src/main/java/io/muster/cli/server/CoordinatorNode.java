package io.muster.cli.server;

import io.muster.cli.config.MusterConfig;
import io.muster.cli.monitoring.Readiness;
import io.muster.cli.monitoring.ShardMeters;
import io.muster.codec.NewerLevelException;
import io.muster.disk.DiskState;
import io.muster.disk.DiskWatch;
import io.muster.gateway.metrics.Meters;
import io.muster.gateway.upstream.GroupOffsetReader;
import io.muster.node.ClusterMembership;
import io.muster.node.LeaderSpread;
import io.muster.node.MembershipConfig;
import io.muster.node.NodeConfig;
import io.muster.node.NodeShards;
import io.muster.node.RefusalFile;
import io.muster.node.StartException;
import io.muster.raft.FatalHandler;
import io.muster.raft.NodeChanges;
import io.muster.raft.NotAMemberException;
import io.muster.raft.RaftConfig;
import io.muster.raft.RaftMember;
import io.muster.raft.RatisNode;
import io.muster.raft.SkippedEntry;
import io.muster.rpc.AdminService;
import io.muster.rpc.CoordinatorService;
import io.muster.rpc.NodeEnvironment;
import io.muster.rpc.PeerService;
import io.muster.rpc.RpcServer;
import io.muster.rpc.client.AdminPeers;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse.Certificate;
import io.muster.security.ClusterTls;
import io.muster.session.LocalCoordinator;
import io.muster.session.NodeIdentity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The coordinator of a process: Raft, shards and services. */
final class CoordinatorNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorNode.class);
    private static final Duration SPREAD_AFTER = Duration.ofSeconds(5);

    private final ClusterMembership membership;
    private final RatisNode raft;
    private final NodeShards shards;
    private final LeaderSpread spread;
    private final AdminService admin;
    private final RpcServer server;
    private final LocalCoordinator local;
    private Optional<RefusalFile> refusals = Optional.empty();
    private Optional<GroupOffsetReader> offsets = Optional.empty();

    private CoordinatorNode(ClusterMembership membership, Started started, NodeShards shards, AdminService admin) {
        this.membership = membership;
        this.raft = started.raft();
        this.shards = shards;
        this.spread = new LeaderSpread(raft, shards);
        this.admin = admin;
        this.server = started.server();
        this.local = new LocalCoordinator(shards.gateways(), shards, membership.identity());
    }

    /**
     * Starts it.
     *
     * @param skippedEntries entries of the Raft logs that are passed over
     * @throws StartException if a port or the data directory cannot be had, or the directory or the other nodes belong to another
     *     cluster
     */
    static CoordinatorNode start(MusterConfig config, Set<SkippedEntry> skippedEntries, FatalHandler fatalHandler)
            throws StartException {
        MusterConfig.ConfiguredNode self = config.self();
        Ports.requireFree("nodes[" + self.id() + "].raft", config.bound(self.raft()));
        Ports.requireFree("nodes[" + self.id() + "].rpc", config.bound(self.rpc()));
        DiskWatch disk = measureDisk(config);
        ClusterMembership membership = ClusterMembership.check(membershipConfig(config));
        RpcServer server = listen(config, membership);
        try {
            membership.meetPeers(
                    AdminPeers.of(membership.identity().nodes().current()),
                    config.cluster().credentials());
            RatisNode raft = startRaft(raftConfig(config, skippedEntries), membership, fatalHandler);
            try {
                membership.adoptStoredIdentity(raft);
                return serve(config, membership, new Started(raft, server, disk), fatalHandler);
            } catch (StartException | RuntimeException e) {
                close(raft);
                throw e;
            }
        } catch (StartException | RuntimeException e) {
            server.close();
            throw e;
        }
    }

    static MembershipConfig membershipConfig(MusterConfig config) {
        return new MembershipConfig(
                config.node().id(),
                config.node().dataDirectory(),
                config.cluster().identity(),
                members(config));
    }

    private static DiskWatch measureDisk(MusterConfig config) throws StartException {
        try {
            DiskWatch disk = DiskWatch.of(config.node().dataDirectory(), config.disk());
            if (disk.reading().state() == DiskState.STOPPING) {
                throw new StartException(disk.stopReason(), null);
            }
            return disk;
        } catch (IOException e) {
            throw new StartException(
                    "the free space of " + config.node().dataDirectory() + " is unknown: " + rootOf(e), e);
        }
    }

    /** Answers other nodes who this one is; the rest is served once Raft runs. */
    private static RpcServer listen(MusterConfig config, ClusterMembership membership) throws StartException {
        InetSocketAddress address = config.bound(config.self().rpc());
        try {
            return new RpcServer(
                    address, config.cluster().credentials(), List.of(new PeerService(membership.identity())));
        } catch (IOException e) {
            throw new StartException(config.self().rpc() + " cannot be listened on: " + rootOf(e), e);
        }
    }

    private static RatisNode startRaft(RaftConfig config, ClusterMembership membership, FatalHandler fatalHandler)
            throws StartException {
        try {
            return RatisNode.start(config, membership.identity().nodes(), fatalHandler);
        } catch (NotAMemberException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        } catch (IOException | RuntimeException e) {
            Optional<NewerLevelException> newer = NewerLevelException.in(e);
            if (newer.isPresent()) {
                throw new StartException(String.valueOf(newer.get().getMessage()), e);
            }
            throw new StartException(
                    "the Raft log in " + config.self().directory() + " cannot be opened: " + rootOf(e), e);
        }
    }

    private record Started(RatisNode raft, RpcServer server, DiskWatch disk) {}

    private static CoordinatorNode serve(
            MusterConfig config, ClusterMembership membership, Started started, FatalHandler fatalHandler) {
        NodeShards shards = new NodeShards(
                new NodeConfig(
                        config.node().id(),
                        config.cluster().identity(),
                        config.cluster().takeOverClaims(),
                        config.coordinator()),
                started.raft(),
                fatalHandler);
        NodeIdentity identity = membership.identity();
        AdminPeers peers = new AdminPeers(List.of(), config.cluster().credentials());
        identity.nodes().follow(directory -> peers.follow(AdminPeers.of(directory)));
        AdminService admin = new AdminService(identity, shards, shards, peers, shards.gateways());
        admin.describe(environment(config, Optional::empty));
        RpcServer server = started.server();
        RefusalFile refusals = RefusalFile.open(
                config.node().dataDirectory(), shards.gateways().refusals());
        server.add(new CoordinatorService(shards.gateways(), shards, identity, server.loop()));
        CoordinatorNode node = new CoordinatorNode(membership, started, shards, admin);
        node.refusals = Optional.of(refusals);
        node.readLag(config);
        server.add(admin);
        shards.follow(started.disk(), fatalHandler);
        shards.listen();
        if (config.raft().spreadLeaders()) {
            node.spread.start(SPREAD_AFTER);
        }
        server.setServing(true);
        return node;
    }

    private static List<RaftMember> members(MusterConfig config) {
        return config.cluster().nodes().stream()
                .map(node -> new RaftMember(
                        node.id(), node.raft().toString(), node.rpc().toString()))
                .toList();
    }

    private static RaftConfig raftConfig(MusterConfig config, Set<SkippedEntry> skippedEntries) {
        return new RaftConfig(
                new RaftConfig.Cluster(
                        config.cluster().name(),
                        config.cluster().shards(),
                        config.cluster().credentials(),
                        members(config)),
                new RaftConfig.Self(
                        config.node().id(),
                        config.node().dataDirectory(),
                        config.node().listenHost()),
                config.raft(),
                skippedEntries);
    }

    /** A coordinator without a gateway may have no brokers configured. */
    private void readLag(MusterConfig config) {
        if (!config.upstream().bootstrapServers().isEmpty()) {
            offsets = Optional.of(new GroupOffsetReader(config.upstreamConfig()));
            offsets.ifPresent(admin::readLagFrom);
        }
    }

    /**
     * Takes part in changes of the cluster's nodes from now on.
     *
     * @param stop stops the process in good order, once this node has been removed
     */
    void followNodes(Runnable stop, FatalHandler fatalHandler) {
        raft.changes().start(new NodeChanges.Host() {
            @Override
            public void handOver(int shard) throws IOException {
                shards.transferLeadership(shard, "");
            }

            @Override
            public void removed(String reason) {
                LOG.atWarn().addKeyValue("reason", reason).log("this node is no longer a member, and stops");
                stop.run();
            }

            @Override
            public void superseded(String reason) {
                fatalHandler.fatal(reason, null);
            }
        });
    }

    /** Publishes the metrics of all shards. */
    void measure(Meters meters) {
        ShardMeters.register(shards, raft, meters);
    }

    /** A coordinator is ready while it knows a leader of every shard. It does not need upstream. */
    void addChecks(Readiness readiness) {
        readiness.require("quorum", () -> IntStream.range(0, shards.count()).allMatch(shards::hasLeader));
    }

    /** Includes the certificate of this process's gateway in what {@code muster doctor} checks. */
    void describeWith(MusterConfig config, GatewayNode gateway) {
        admin.describe(environment(config, gateway::certificateExpiry));
    }

    private static NodeEnvironment environment(MusterConfig config, Supplier<Optional<Instant>> gatewayExpiry) {
        return new NodeEnvironment(config.cluster().sharedSettings(), () -> {
            Map<Certificate.Kind, Instant> expiries = new EnumMap<>(Certificate.Kind.class);
            if (config.cluster().credentials() instanceof ClusterTls tls) {
                expiries.put(Certificate.Kind.KIND_NODE, tls.expiry());
                expiries.put(Certificate.Kind.KIND_AUTHORITY, tls.authorityExpiry());
            }
            gatewayExpiry.get().ifPresent(expiry -> expiries.put(Certificate.Kind.KIND_GATEWAY, expiry));
            return expiries;
        });
    }

    /** The leaders of the shards in order, as this node knows them. */
    String quorum() {
        List<String> leaders = IntStream.range(0, shards.count())
                .mapToObj(shard ->
                        shards.hasLeader(shard) ? shards.leadership(shard).leaderId() : "nobody")
                .toList();
        return "led by " + String.join(",", leaders);
    }

    /** For the gateway of this process. */
    LocalCoordinator local() {
        return local;
    }

    /** Prepares for a stop: reports the node as not serving and hands its shards to other nodes. */
    void handOver() {
        server.setServing(false);
        spread.close();
        shards.handOverAll();
    }

    @Override
    public void close() {
        spread.close();
        membership.close();
        server.close();
        admin.close();
        refusals.ifPresent(RefusalFile::close);
        offsets.ifPresent(GroupOffsetReader::close);
        shards.close();
        close(raft);
    }

    private static void close(RatisNode raft) {
        try {
            raft.close();
        } catch (IOException e) {
            LOG.warn("the Raft server did not close cleanly", e);
        }
    }

    private static String rootOf(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root.getMessage() == null ? root.toString() : root.getMessage();
    }
}
