package io.muster.gateway.coordinator;

import io.muster.cluster.ClusterIdentity;
import io.muster.core.message.Command;
import io.muster.core.message.Response;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.rpc.CoordinatorService;
import io.muster.rpc.RpcServer;
import io.muster.runtime.port.TopicReport;
import io.muster.runtime.query.GroupSummary;
import io.muster.session.ConnectedGateways;
import io.muster.session.LocalShards;
import io.muster.session.NodeIdentity;
import io.muster.session.ShardLeadership;
import io.muster.support.Scheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** A node with a real gRPC server and one shard, whose leadership and answers the test controls. */
final class ScriptedNode implements LocalShards {
    static final ClusterIdentity CLUSTER = new ClusterIdentity("test", "", 1, List.of("one", "two"));
    static final List<GroupSummary> GROUPS =
            List.of(new GroupSummary("g", GroupType.CONSUMER, GroupState.STABLE, 2, 1));

    private final String id;
    final List<Command> submitted = new CopyOnWriteArrayList<>();
    final List<Long> timeoutsMillis = new CopyOnWriteArrayList<>();
    final List<TopicReport> reports = new CopyOnWriteArrayList<>();
    final ConnectedGateways gateways;
    final RpcServer server;
    final NodeIdentity identity;
    final List<CompletableFuture<Response>> unanswered = new CopyOnWriteArrayList<>();
    volatile boolean silent;
    final AtomicInteger topicsCreated = new AtomicInteger();
    final AtomicInteger asked = new AtomicInteger();
    volatile ShardLeadership leadership = new ShardLeadership(0, 0, "", false);

    ScriptedNode(String id, Scheduler timer) {
        this(id, timer, 0, "first");
    }

    ScriptedNode(String id, Scheduler timer, int port, String incarnation) {
        this.id = id;
        this.gateways = new ConnectedGateways(this, timer);
        this.identity = new NodeIdentity(id, CLUSTER, () -> asked(incarnation), false);
        try {
            this.server = new RpcServer(port, List.of());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.add(new CoordinatorService(gateways, this, identity, server.loop()));
        server.setServing(true);
    }

    private String asked(String incarnation) {
        asked.incrementAndGet();
        return incarnation;
    }

    void lead(long term) {
        leadership = new ShardLeadership(0, term, id, true);
        gateways.leadershipChanged(leadership);
    }

    void follow(long term, String leaderId) {
        leadership = new ShardLeadership(0, term, leaderId, false);
        gateways.leadershipChanged(leadership);
    }

    @Override
    public int count() {
        return 1;
    }

    @Override
    public long lastTermLed(int shard) {
        return leadership(shard).term();
    }

    @Override
    public ShardLeadership leadership(int shard) {
        return leadership;
    }

    @Override
    public int maxInFlight() {
        return 4_096;
    }

    @Override
    public CompletableFuture<Response> submit(Command command) {
        submitted.add(command);
        if (!silent) {
            return CompletableFuture.completedFuture(new Response.Done());
        }
        CompletableFuture<Response> answer = new CompletableFuture<>();
        unanswered.add(answer);
        return answer;
    }

    @Override
    public CompletableFuture<Response> submit(Command command, long timeoutMillis) {
        timeoutsMillis.add(timeoutMillis);
        return submit(command);
    }

    @Override
    public CompletableFuture<List<GroupSummary>> listGroups(int shard) {
        return CompletableFuture.completedFuture(GROUPS);
    }

    @Override
    public CompletableFuture<Response> raiseFeatureLevel(int shard, int level) {
        return CompletableFuture.completedFuture(new Response.Done());
    }

    @Override
    public void holdSessions(Predicate<String> groupIds) {}

    @Override
    public void gatewayLost(Duration ago) {}

    @Override
    public void topicsCreated() {
        topicsCreated.incrementAndGet();
    }

    @Override
    public ClaimMarks claimMarks(int shard) {
        return new ClaimMarks("now", List.of("before", "now"), true);
    }

    @Override
    public void topicsReported(int shard, TopicReport report) {
        reports.add(report);
    }
}
