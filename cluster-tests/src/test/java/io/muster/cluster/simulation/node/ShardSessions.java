package io.muster.cluster.simulation.node;

import io.grpc.stub.StreamObserver;
import io.muster.cluster.simulation.Safeguard;
import io.muster.cluster.simulation.SimulatedCluster;
import io.muster.cluster.simulation.SimulatedConfig;
import io.muster.cluster.simulation.machine.PausableProcess;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.cluster.simulation.machine.VirtualTimers;
import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.Response;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.raft.apply.StoredGroups;
import io.muster.rpc.CoordinatorService;
import io.muster.rpc.proto.Wire;
import io.muster.runtime.InspectedLeader;
import io.muster.runtime.port.TopicReport;
import io.muster.runtime.query.GroupSummary;
import io.muster.session.ConnectedGateways;
import io.muster.session.LocalShards;
import io.muster.session.NodeIdentity;
import io.muster.session.ShardLeadership;
import io.muster.support.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A node's side of its sessions with the gateways: the product's, over the process's one shard. */
public final class ShardSessions implements LocalShards, Executor {
    private final ShardProcess process;
    private final SimulatedCluster cluster;
    private final PausableProcess threads;
    private final ConnectedGateways gateways;
    private final CoordinatorService service;
    private final List<Runnable> streamResets = new ArrayList<>();
    private ShardLeadership led = new ShardLeadership(0, 0, "", false);

    ShardSessions(ShardProcess process, SimulatedCluster cluster) {
        VirtualTime time = cluster.time();
        this.cluster = cluster;
        this.process = process;
        this.threads = new PausableProcess(time);
        Timers timers = new VirtualTimers(time, threads);
        this.gateways = new ConnectedGateways(this, timers);
        NodeIdentity identity =
                new NodeIdentity(nodeId(), SimulatedConfig.IDENTITY, SimulatedConfig.IDENTITY::incarnation, false);
        this.service = new CoordinatorService(gateways, this, identity, task -> process.after(0, () -> execute(task)));
    }

    ConnectedGateways gateways() {
        return gateways;
    }

    /** @param reset what the gateway notices when this process ends */
    public StreamObserver<Wire.GatewayFrame> connect(StreamObserver<Wire.NodeFrame> out, Runnable reset) {
        streamResets.add(reset);
        return service.connect(out);
    }

    @Override
    public void execute(Runnable task) {
        threads.execute(task);
    }

    void pause(long millis) {
        threads.pause(millis);
    }

    /** Returns what makes the gateways notice it. */
    Runnable end() {
        threads.end();
        return () -> streamResets.forEach(Runnable::run);
    }

    void onLeaderReady(long term) {
        led = new ShardLeadership(0, term, nodeId(), true);
        process.shard().leaderReady(term);
        if (!cluster.has(Safeguard.PRIORITIES)) {
            InspectedLeader.removePriorities(process.shard());
        }
        gateways.leadershipChanged(led);
    }

    void onLeaderLost() {
        led = new ShardLeadership(0, led.term(), "", false);
        process.shard().leaderLost();
        gateways.leadershipChanged(led);
    }

    private String nodeId() {
        return String.valueOf(process.node().id());
    }

    @Override
    public int count() {
        return 1;
    }

    @Override
    public ShardLeadership leadership(int shard) {
        int leaderId = process.raft().leaderId();
        return led.here()
                ? led
                : new ShardLeadership(
                        0, process.raft().term(), leaderId == RaftDisk.NOBODY ? "" : String.valueOf(leaderId), false);
    }

    @Override
    public long lastTermLed(int shard) {
        return led.term();
    }

    @Override
    public CompletableFuture<Response> submit(Command command) {
        return process.submit(command);
    }

    @Override
    public CompletableFuture<Response> submit(Command command, long timeoutMillis) {
        if (command instanceof CommitCommand.Settled && !cluster.has(Safeguard.SETTLING_FIRST)) {
            process.after(1_000, () -> process.node().submit(command));
            return CompletableFuture.completedFuture(new Response.Done());
        }
        return process.submit(command, timeoutMillis);
    }

    @Override
    public ClaimMarks claimMarks(int shard) {
        StoredGroups applied = new StoredGroups(process.machine()::store);
        List<String> known = applied.claimMarks();
        return new ClaimMarks(known.isEmpty() ? "" : known.getLast(), known, false);
    }

    @Override
    public CompletableFuture<List<GroupSummary>> listGroups(int shard) {
        return process.shard().listGroups();
    }

    @Override
    public CompletableFuture<Response> raiseFeatureLevel(int shard, int level) {
        return process.shard().raiseFeatureLevel(level);
    }

    @Override
    public void renewLeases(Wire.LeaseRenewals renewals, Consumer<Wire.LeaseGrants> answer) {
        process.shard().renewLeases(renewals, answer);
    }

    @Override
    public void topicsReported(int shard, TopicReport report) {
        process.shard().topicsReported(report);
    }

    @Override
    public void holdSessions(Predicate<String> groupIds) {
        process.shard().holdSessions(groupIds);
    }

    @Override
    public void gatewayLost(Duration ago) {
        if (cluster.has(Safeguard.SESSION_EXTENSION)) {
            cluster.checks().sessions().onGatewayLost();
            process.shard().gatewayLost(ago);
        }
    }

    @Override
    public void topicsCreated() {
        process.shard().topicsCreated();
    }
}
