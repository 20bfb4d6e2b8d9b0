package io.muster.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.hosts.HostNetwork.CommandResult;
import io.muster.cluster.kafka.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kafka.tools.StorageTool;
import org.apache.kafka.common.utils.Utils;

/** Three brokers, three nodes as docs/install.md sets them up, and a load balancer, each on a host of its own. */
final class Lab implements AutoCloseable {
    static final List<String> NODES = List.of("muster1", "muster2", "muster3");
    static final List<String> BROKERS = List.of("kafka1", "kafka2", "kafka3");
    static final String CLIENTS = "clients";
    static final String BALANCER = "balancer";
    static final String OPERATOR = "operator";
    static final Duration START_LIMIT = Duration.ofMinutes(3);

    final HostNetwork network;
    private final Path directory;
    private final Path distribution;
    private final Map<String, ChildProcess> servers = new HashMap<>();
    private ClientRoute route = ClientRoute.KAFKA;

    Lab(Path directory, Path distribution) throws IOException {
        this.directory = directory;
        this.distribution = distribution;
        this.network = new HostNetwork(directory);
    }

    /** Starts the brokers, and prepares what the nodes need. */
    void start() throws IOException {
        for (List<String> hosts : List.of(NODES, BROKERS, List.of(CLIENTS, BALANCER, OPERATOR))) {
            for (String host : hosts) {
                network.plugIn(host);
            }
        }
        for (String broker : BROKERS) {
            startBroker(broker);
        }
        network.run(
                        OPERATOR,
                        "cc",
                        "-shared",
                        "-fPIC",
                        "-o",
                        file("hung-disk.so"),
                        "src/test/resources/hosts/hung-disk.c")
                .orThrow();
        List<String> certs = new ArrayList<>(List.of("certs", "--out", file("certs"), "--operator", "alice"));
        NODES.forEach(node -> certs.add("--node=" + nodeId(node) + "=" + node + "," + BALANCER));
        muster(certs).orThrow();
    }

    /** Each broker leads one partition of the internal topics, and soon takes it back after a fault. */
    private void startBroker(String host) throws IOException {
        String config = file(host + ".properties");
        Files.writeString(Path.of(config), """
                process.roles=broker,controller
                node.id=%1$d
                controller.quorum.voters=1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
                listeners=PLAINTEXT://kafka%1$d:9092,CONTROLLER://kafka%1$d:9093
                controller.listener.names=CONTROLLER
                log.dirs=%2$s
                default.replication.factor=3
                min.insync.replicas=2
                offsets.topic.num.partitions=3
                transaction.state.log.num.partitions=3
                leader.imbalance.check.interval.seconds=5
                log.cleaner.dedupe.buffer.size=4000000
                """.formatted(BROKERS.indexOf(host) + 1, file("data/" + host)));
        servers.put(host, network.startJava(host, log(host), "WARN", List.of(BrokerMain.class.getName(), config)));
    }

    /** Formats a broker's data directory and runs the broker, in one JVM. */
    public static final class BrokerMain {
        private BrokerMain() {}

        public static void main(String[] args) {
            StorageTool.execute(new String[] {"format", "-t", "bXVzdGVyLXRlc3RzLTAwMA", "-c", args[0]}, System.out);
            kafka.Kafka.main(args);
        }
    }

    /** Starts or restarts what this route needs, and waits for it. */
    void serve(ClientRoute wanted) throws IOException {
        if (wanted != route) {
            route = wanted;
            kill(BALANCER);
            NODES.forEach(this::kill);
            for (String node : nodes()) {
                configure(node);
                startNode(node);
            }
        }
        Waits.require("the nodes in " + directory + " are ready", START_LIMIT, this::isReady);
        if (route == ClientRoute.BALANCER && !servers.containsKey(BALANCER)) {
            startServer(
                    BALANCER,
                    List.of(
                            "haproxy",
                            "-W",
                            "-db",
                            "-f",
                            Path.of("../deploy/examples/haproxy.cfg")
                                    .toAbsolutePath()
                                    .toString()));
        }
    }

    private void configure(String node) throws IOException {
        String tls = file("certs/" + nodeId(node));
        String advertised = route == ClientRoute.BALANCER ? BALANCER + "\n  advertise: self\n  maxPort: 19191" : node;
        Files.writeString(
                directory.resolve(node + ".yaml"),
                Files.readString(distribution.resolve("config/muster.yaml"))
                        .replace("/etc/muster/tls", tls)
                        .replace(
                                "/var/lib/muster",
                                Files.createDirectories(directory.resolve("data/" + node))
                                        .toString())
                        .replace("  id: node1", "  id: " + nodeId(node))
                        .replace(
                                "advertisedHost: muster1",
                                "tls: {certificateFile: %1$s/listener.crt, keyFile: %1$s/listener.key}\n  advertisedHost: %2$s"
                                        .formatted(tls, advertised)));
    }

    /** Without the optimizing compiler, because all hosts share one machine's cores. */
    private void startNode(String node) {
        startServer(
                node,
                launcher(
                        List.of("server", "--config", file(node + ".yaml")),
                        "LD_PRELOAD=" + file("hung-disk.so"),
                        "HUNG_DISK_FILE=" + hungDiskFile(node),
                        "MUSTER_JVM_OPTIONS=-ea -XX:TieredStopAtLevel=1 "
                                + System.getProperty("hosts.nodeOptions", "")));
    }

    private void startServer(String host, List<String> command) {
        servers.put(host, ChildProcess.startScript(host, log(host), network.on(host, command)));
    }

    private void kill(String host) {
        Optional.ofNullable(servers.remove(host)).ifPresent(ChildProcess::kill);
    }

    /** Runs a command as the operator. */
    CommandResult muster(List<String> arguments) throws IOException {
        return HostNetwork.execute(network.on(
                OPERATOR,
                launcher(
                        arguments,
                        "MUSTER_ADMIN=muster1:7070,muster2:7070,muster3:7070",
                        "MUSTER_TLS_DIRECTORY=" + file("certs/alice"))));
    }

    private List<String> launcher(List<String> arguments, String... variables) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "-u",
                "MUSTER_CONNECT_TIMEOUT",
                "MUSTER_CACHE=" + Path.of("target/archives/hosts").toAbsolutePath()));
        command.addAll(List.of(variables));
        command.add(distribution.resolve("bin/muster").toString());
        command.addAll(arguments);
        return command;
    }

    /** A page of a node's monitoring port as the operator gets it; empty unless the answer is 200. */
    String get(String node, String path) throws IOException {
        CommandResult curl = network.run(
                OPERATOR,
                "curl",
                "-sf",
                "--noproxy",
                "*",
                "--connect-timeout",
                "0.5",
                "--max-time",
                "4",
                "http://" + node + ":9190" + path);
        return curl.exit() == 0 ? curl.output() : "";
    }

    /** Fails if a server has exited. */
    boolean isReady() throws IOException {
        servers.values()
                .forEach(server -> assertThat(server.isAlive())
                        .as("the process of %s runs", server.log())
                        .isTrue());
        for (String node : nodes()) {
            if (get(node, "/readyz").isEmpty()) {
                return false;
            }
        }
        return true;
    }

    void hangDisk(String node) throws IOException {
        Files.createFile(hungDiskFile(node));
    }

    /** The node's machine vanishes, and another one starts with its name and its data. */
    void move(String node) throws IOException {
        network.plugIn(node);
        kill(node);
        startNode(node);
    }

    /** Also reloads the balancer if asked to, as its recipe says to do after a change of address. */
    void repair(boolean reloadBalancer) throws IOException {
        network.repair();
        for (String node : NODES) {
            Files.deleteIfExists(hungDiskFile(node));
        }
        if (reloadBalancer && route == ClientRoute.BALANCER) {
            network.run(
                            BALANCER,
                            "kill",
                            "-USR2",
                            Long.toString(servers.get(BALANCER).pid()))
                    .orThrow();
        }
    }

    ClientRoute route() {
        return route;
    }

    /** The hosts on which nodes run. */
    List<String> nodes() {
        return route == ClientRoute.KAFKA ? List.of() : NODES;
    }

    String caFile() {
        return file("certs/ca/ca.crt");
    }

    static String nodeId(String host) {
        return host.replace("muster", "node");
    }

    private Path hungDiskFile(String node) {
        return directory.resolve(node + ".hung");
    }

    private Path log(String host) {
        return directory.resolve(host + ".log");
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    /** Leaves the logs. */
    @Override
    public void close() throws IOException {
        network.close();
        servers.values().forEach(ChildProcess::kill);
        Utils.delete(directory.resolve("data").toFile());
    }
}
