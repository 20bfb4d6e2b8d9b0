package io.muster.server;

import io.muster.capacity.WriteProbe;
import io.muster.codec.NewerLevelException;
import io.muster.gateway.metrics.Meters;
import io.muster.node.HungDiskHandOver;
import io.muster.node.LeaderSpread;
import io.muster.node.NodeShards;
import io.muster.node.StuckShards;
import io.muster.node.data.ClusterMembership;
import io.muster.node.data.StartException;
import io.muster.raft.RatisNode;
import io.muster.raft.apply.FatalHandler;
import io.muster.raft.config.RaftConfig;
import io.muster.raft.files.StoreFactory;
import io.muster.raft.join.NodeChanges;
import io.muster.raft.join.NotAMemberException;
import io.muster.rpc.client.AdminPeers;
import io.muster.server.monitoring.ShardMeters;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of a coordinator that write to the disk: the Raft server with its logs and stores, and what acts on it. */
final class CoordinatorRun implements CoordinatorSupervisor.Run {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorRun.class);
    private static final Duration SPREAD_AFTER = Duration.ofSeconds(5);
    private static final Duration DISK_PROBE_TICK = Duration.ofSeconds(1);

    private final RatisNode raft;
    private final NodeShards shards;
    private final LeaderSpread spread;
    private final StuckShards stuckShards;
    private final HungDiskHandOver hungDisk;
    private final Optional<Meters> meters;

    private CoordinatorRun(RatisNode raft, NodeShards shards, WriteProbe probe, Optional<Meters> meters) {
        this.raft = raft;
        this.shards = shards;
        this.spread = new LeaderSpread(raft, shards);
        this.stuckShards = new StuckShards(raft, shards);
        this.hungDisk = new HungDiskHandOver(raft, shards.count(), probe);
        this.meters = meters;
    }

    /**
     * Starts Raft, which may wait for the other nodes, and attaches the shards to it.
     *
     * @throws StartException if the Raft port or the data directory cannot be had, or the directory or the other nodes belong to another
     *     cluster
     */
    static CoordinatorRun start(
            RaftConfig config,
            ClusterMembership membership,
            NodeShards shards,
            Optional<Meters> meters,
            FatalHandler failures)
            throws StartException {
        membership.markDirectory();
        membership.greetPeers(
                AdminPeers.of(membership.identity().nodes().current()),
                config.cluster().credentials());
        long logBytes = shards.disk().orElseThrow().limits().logBytes();
        CoordinatorRun run = new CoordinatorRun(
                startRaft(config, membership, logBytes, failures),
                shards,
                new WriteProbe(config.self().directory()),
                meters);
        try {
            membership.adoptStoredIdentity(run.raft);
            shards.attach(run.raft);
            run.stuckShards.start();
            run.hungDisk.start(DISK_PROBE_TICK);
            meters.ifPresent(each -> ShardMeters.registerRaft(shards, run.raft, each));
            if (config.timing().spreadLeaders()) {
                run.spread.start(SPREAD_AFTER);
            }
            return run;
        } catch (StartException | RuntimeException e) {
            run.close();
            throw e;
        }
    }

    private static RatisNode startRaft(
            RaftConfig config, ClusterMembership membership, long logBytes, FatalHandler fatalHandler)
            throws StartException {
        try {
            return RatisNode.start(
                    config,
                    membership.identity().nodes(),
                    StoreFactory.rocksDb(config.memory()),
                    logBytes,
                    fatalHandler);
        } catch (NotAMemberException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        } catch (IOException | RuntimeException e) {
            Optional<NewerLevelException> newer = NewerLevelException.in(e);
            if (newer.isPresent()) {
                throw new StartException(String.valueOf(newer.get().getMessage()), e);
            }
            throw new StartException(
                    "the Raft log in " + config.self().directory() + " cannot be opened: "
                            + CoordinatorNode.rootMessage(e),
                    e);
        }
    }

    /**
     * Takes part in changes of the cluster's nodes from now on.
     *
     * @param stop stops the process cleanly, once this node has been removed
     */
    void followNodes(Runnable stop, FatalHandler fatalHandler) {
        raft.changes().start(new NodeChanges.Host() {
            @Override
            public void handOver(int shard) throws IOException {
                shards.transferLeadership(shard, "");
            }

            @Override
            public void onRemoved(String reason) {
                LOG.atWarn().addKeyValue("reason", reason).log("this node is no longer a member, and stops");
                stop.run();
            }

            @Override
            public void onSuperseded(String reason) {
                fatalHandler.fatal(reason, null);
            }
        });
    }

    @Override
    public void handOver() {
        spread.close();
        shards.handOverAll();
    }

    @Override
    public void close() {
        spread.close();
        stuckShards.close();
        hungDisk.close();
        raft.links().close(); // or it could register its meters again
        meters.ifPresent(ShardMeters::removeRaft);
        shards.detach();
        try {
            raft.close();
        } catch (IOException | RuntimeException e) {
            LOG.warn("the Raft server did not close cleanly", e);
        }
    }
}
