package io.muster.bench.scenario;

import io.muster.bench.load.GroupLoad;
import io.muster.bench.load.LoadGroup;
import io.muster.bench.load.StaticMemberCodec;
import io.muster.bench.report.Figure;
import io.muster.bench.report.Reading;
import io.muster.bench.report.ResultTable;
import io.muster.bench.scenario.ScenarioRun.Turn;
import io.muster.bench.servers.Contender;
import io.muster.bench.servers.MeasuredKafka;
import io.muster.bench.servers.MeasuredMuster;
import io.muster.cluster.kit.MonitoredNode;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.testing.Threads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/** What it costs a node to answer the liveness probes of all members. */
final class ProbesScenario implements BenchmarkScenario {
    private static final int MEMBERS_PER_GROUP = 10;
    private static final int CONNECTIONS = 96;
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration WINDOW = Duration.ofSeconds(10);
    private static final String WITHOUT = "without probes";

    @Override
    public String name() {
        return "probes";
    }

    @Override
    public String title() {
        return "Liveness probes of consumers";
    }

    @Override
    public ResultTable measure(ScenarioRun run) throws Exception {
        int members = 5 * run.effort().largeGroup();
        ResultTable table = new ResultTable(
                "%s consumers in groups of %d each probe one node every %d s, on a new connection."
                        .formatted(ResultTable.format(members), MEMBERS_PER_GROUP, WINDOW.toSeconds()),
                Figure.of("the three nodes' CPU, ms per s", WITHOUT),
                Figure.of("a probe's p99, ms"));
        MeasuredKafka kafka = run.testbed().oneBroker();
        Map<String, MonitoredNode> monitoring = new ConcurrentHashMap<>();
        try (MusterCluster cluster = MusterCluster.startPinned(
                kafka.brokers(),
                node -> node.editConfig(text -> text + "\n"
                        + monitoring
                                .computeIfAbsent(node.id(), id -> new MonitoredNode())
                                .config()))) {
            Contender muster = new Contender(
                    Contender.MUSTER,
                    cluster.bootstrap(),
                    cluster.nodes().stream().map(MeasuredMuster::process).toList());
            GroupLoad load = new GroupLoad(new StaticMemberCodec(), kafka.createTopic(MEMBERS_PER_GROUP), INTERVAL);
            try {
                List<String> paths = new ArrayList<>();
                for (LoadGroup group : load.addGroups(
                        muster.bootstrap(), members / MEMBERS_PER_GROUP, MEMBERS_PER_GROUP, CONNECTIONS)) {
                    group.members()
                            .forEach(member ->
                                    paths.add("/members/live?group=" + group.id() + "&instanceId=" + member.id()));
                }
                load.start();
                MusterNode leader = cluster.awaitLeader(cluster.nodes());
                int atLeader =
                        Objects.requireNonNull(monitoring.get(leader.id())).port();
                int atFollower = Objects.requireNonNull(
                                monitoring.get(cluster.others(leader).get(0).id()))
                        .port();
                List<Turn> turns = List.of(
                        () -> turn(WITHOUT, muster, load, 0, List.of()),
                        () -> turn("at the leader", muster, load, atLeader, paths),
                        () -> turn("at a follower", muster, load, atFollower, paths));
                run.compare(table, "", 2, turns);
            } finally {
                load.abandon();
            }
        }
        return table;
    }

    private static List<Reading> turn(String row, Contender muster, GroupLoad load, int port, List<String> paths) {
        load.consumeFor(INTERVAL, INTERVAL);
        Duration before = muster.cpuTime();
        long startNanos = System.nanoTime();
        CompletableFuture<Double> p99 = CompletableFuture.supplyAsync(() -> probe(port, paths), Threads.ONE_EACH);
        load.consumeFor(WINDOW, INTERVAL);
        double p99Millis = p99.join();
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        return List.of(Reading.of(row, ScenarioRun.millis(muster.cpuTime().minus(before)) / seconds, p99Millis));
    }

    private static double probe(int port, List<String> paths) {
        long startNanos = System.nanoTime();
        List<Long> nanos = new ArrayList<>();
        for (String path : paths) {
            LockSupport.parkNanos(startNanos + WINDOW.toNanos() * nanos.size() / paths.size() - System.nanoTime());
            long sentNanos = System.nanoTime();
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.getOutputStream()
                        .write(("GET " + path + " HTTP/1.1\r\nHost: muster\r\n\r\n").getBytes(StandardCharsets.UTF_8));
                String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                if (!answer.startsWith("HTTP/1.1 200")) {
                    throw new IllegalStateException("a sound member got " + answer);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            nanos.add(System.nanoTime() - sentNanos);
        }
        return nanos.stream()
                .sorted()
                .skip(nanos.size() * 99L / 100)
                .findFirst()
                .map(each -> each / 1e6)
                .orElse(Double.NaN);
    }
}
