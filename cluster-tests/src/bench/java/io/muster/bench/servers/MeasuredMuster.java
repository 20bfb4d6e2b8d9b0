package io.muster.bench.servers;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kit.GroupView;
import io.muster.cluster.nodes.AdminRun;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.testing.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three nodes with one shard. A client stays with the gateway that it bootstraps from, so a scenario chooses the way to the leader. */
public final class MeasuredMuster implements AutoCloseable {
    private final String name;
    private final MusterCluster cluster;
    private final List<MusterNode> addedGateways = new ArrayList<>();
    private MusterNode leader;

    public MeasuredMuster(String name, KafkaBrokers brokers, Consumer<MusterNode> prepare) {
        this.name = name;
        cluster = MusterCluster.startPinned(brokers, prepare);
        leader = cluster.awaitLeader(cluster.nodes());
    }

    /** Clients use the gateway in the leader's process. */
    public Contender atLeader() {
        return contender(name, leader);
    }

    /** Clients use another gateway, so each heartbeat travels between two processes. */
    public Contender atFollower() {
        return contender(name + ", via follower", cluster.others(leader).get(0));
    }

    /** The same row for clients that also know the other gateways. Java clients choose among them at random. */
    public Contender withAllGateways(Contender first) {
        String bootstrap = Stream.concat(
                        Stream.of(first.bootstrap()), cluster.nodes().stream().map(MeasuredMuster::address))
                .distinct()
                .collect(Collectors.joining(","));
        return new Contender(first.name(), bootstrap, first.processes());
    }

    /** Runs an admin command in this process, and fails if it does. Returns what it has printed. */
    public String run(String command) {
        AdminRun run = leader.run(command);
        if (run.exit() != 0) {
            throw new IllegalStateException(command + " has failed: " + run.output());
        }
        return run.output();
    }

    /** For somebody who wants to look at the groups during a run. */
    String addresses() {
        return "the gateways are at " + cluster.bootstrap() + ", and admin commands take "
                + String.join(" ", leader.adminOptions());
    }

    public String anyMemberId(String groupId) {
        return GroupView.of(leader, groupId).memberIds().iterator().next();
    }

    /** Starts a process that is only a gateway, for clients with TLS. Only its own CPU time counts. */
    Contender addGateway(ServerKeys keys) {
        MusterNode gateway = cluster.newGateway("tls", leader);
        gateway.addConfigEdit(text -> text.replace(
                "\ngateway:\n",
                "\ngateway:\n  tls: {certificateFile: %s, keyFile: %s}\n".formatted(keys.certificate(), keys.key())));
        String founders = cluster.nodes().stream()
                .map(node -> "  - {id: %s, raft: '%s', rpc: '%s'}\n"
                        .formatted(node.id(), node.raftAddress(), node.adminAddress()))
                .collect(Collectors.joining());
        gateway.addConfigEdit(text -> text.replaceFirst("  - \\{id: .*\\R", founders));
        addedGateways.add(gateway);
        gateway.restart();
        return new Contender("a gateway, TLS", address(gateway), List.of(process(gateway)), keys.clientConfig());
    }

    /** They would take a share of a later scenario's claims, and their CPU time would not count. */
    void closeAddedGateways() {
        addedGateways.forEach(MusterNode::close);
        addedGateways.clear();
    }

    /** What ends the leader's process, as {@code kill -9} or as SIGTERM does, and waits for that. */
    public Runnable leaderEnd(boolean orderly) {
        return orderly ? leader::stop : leader::kill;
    }

    /** Pauses all nodes but that of {@link #atFollower} for this long, and then finds the leader anew. */
    public void suspendQuorum(Duration duration) {
        List<MusterNode> quorum = List.of(leader, cluster.others(leader).get(1));
        quorum.forEach(MusterNode::pause);
        CompletableFuture.runAsync(
                        () -> quorum.forEach(MusterNode::resume),
                        CompletableFuture.delayedExecutor(duration.toMillis(), TimeUnit.MILLISECONDS, Threads.ONE_EACH))
                .join();
        recover();
    }

    /** What ends each node as SIGTERM does, and waits for that. The leader comes last. */
    public List<Runnable> nodeStops() {
        return Stream.concat(cluster.others(leader).stream(), Stream.of(leader))
                .<Runnable>map(node -> node::stop)
                .toList();
    }

    /** Starts the nodes that have ended, and finds the leader anew. */
    public void recover() {
        cluster.nodes().stream().filter(node -> !node.isAlive()).forEach(MusterNode::restart);
        leader = cluster.awaitLeader(cluster.nodes());
    }

    /** Fails if an election has made the names of the contenders untrue. */
    void checkLeader() {
        if (leader.isAlive() && !cluster.awaitLeader(cluster.nodes()).equals(leader)) {
            throw new IllegalStateException(leader.id() + " lost the leadership during the measurement");
        }
    }

    @Override
    public void close() {
        cluster.close();
    }

    private Contender contender(String row, MusterNode gateway) {
        return new Contender(
                row,
                address(gateway),
                Stream.concat(Stream.of(gateway), cluster.others(gateway).stream())
                        .map(MeasuredMuster::process)
                        .toList());
    }

    private static String address(MusterNode gateway) {
        return gateway.host() + ":" + gateway.gatewayPort();
    }

    public static ProcessHandle process(MusterNode node) {
        String config = node.configFile().toString();
        return ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").endsWith(config))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(node.id() + " has no process"));
    }
}
