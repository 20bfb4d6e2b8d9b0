package io.muster.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.rpc.RpcServer;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;

/** Starts a node of a build in front of a broker, gives it groups, and runs the commands that can print JSON. */
final class NodeSurface {
    static final Duration LIMIT = Duration.ofSeconds(90);

    private static final String CONSUMERS = SampleGroups.CONSUMERS;
    private static final String STREAMS = SampleGroups.STREAMS;
    private static final String WATCHED = SampleGroups.WATCHED;

    private final Build build;
    private final Surface surface;
    private final KafkaBrokers brokers;
    private final Path directory;
    private final int raftPort = TestPorts.findOne();
    private final int rpcPort = TestPorts.findOne();
    private final int gatewayPort = TestPorts.findOne();
    private final int monitoringPort = TestPorts.findOne();
    private final int consolePort = TestPorts.findOne();

    private NodeSurface(Build build, Surface surface, KafkaBrokers brokers, Path directory) {
        this.build = build;
        this.surface = surface;
        this.brokers = brokers;
        this.directory = directory;
    }

    static void addTo(Surface surface, Build build, KafkaBrokers brokers, Path directory) throws Exception {
        NodeSurface node = new NodeSurface(build, surface, brokers, directory);
        SampleGroups.createTopic(brokers);
        Path config = node.config("data");
        AutoCloseable running = build.startNode(config);
        try (running) {
            CommandSurface commands = new CommandSurface(build, surface, "--admin=127.0.0.1:" + node.rpcPort);
            node.addReads(commands);
            node.addChanges(commands);
        }
        node.addOfflineCommands(config);
        node.addUnhealthyCluster();
        node.addWatchingNode();
    }

    private void addReads(CommandSurface commands) throws Exception {
        SampleGroups groups = new SampleGroups(gatewayPort);
        int epoch = groups.startConsumer();
        groups.startStreams();
        for (String group : List.of(CONSUMERS, STREAMS)) {
            commands.addOnceDone("groups describe " + group, "Stable", "held as");
            commands.addOnceDone("groups history " + group);
            commands.addOnceDone("groups what-if " + group + " --add 1");
        }
        commands.addOnceDone("groups list");
        commands.addOnceDone("groups topology " + STREAMS);
        commands.addOnceDone("groups lag " + CONSUMERS);
        commands.addOnceDone("groups refusals " + CONSUMERS, "UNKNOWN_MEMBER_ID");
        commands.addOnceDone("groups freeze " + CONSUMERS + " --for 10m");
        // The load comes from the health samples, and the explanation has it too. A member's state takes two of them.
        commands.addOnceDone("groups load " + CONSUMERS, "KEEPS_UP", "the group is frozen");
        groups.breakConsumersSilence(epoch);
        commands.addOnceDone("groups explain " + CONSUMERS);
        commands.addOnceDone("groups thaw " + CONSUMERS);
        commands.addOnceDone("cluster status");
        commands.addOnceDone("cluster status --digest");
        commands.addOnceDone("nodes list");
        commands.addOnceDone("doctor");
        commands.addOnce("groups describe missing", "");
        commands.addOnce("groups describe", "wrong usage");
        commands.addOnce("groups delete " + CONSUMERS, "not empty");
        commands.addOnce("groups release " + CONSUMERS, "not empty");
        // The members' silence becomes a finding.
        commands.addOnceDone("groups list", "severity");
        commands.addOnceDone("groups lag " + CONSUMERS, "\"at\"");
        HttpSurface http = new HttpSurface(surface);
        http.addMonitoring(monitoringPort);
        http.addConsole(consolePort, CONSUMERS);
    }

    private void addChanges(CommandSurface commands) throws Exception {
        commands.addOnceDone("cluster snapshot");
        commands.addOnceDone("cluster raise-level");
        commands.addOnceDone("groups config missing --set consumer.stuck.after.ms=1000");
        commands.addOnceDone("groups config " + CONSUMERS + " --set streams.num.standby.replicas=1");
        commands.addOnce("backup", "", directory.resolve("backup"));
        commands.addOnceDone("members remove " + CONSUMERS + " --instance " + SampleGroups.INSTANCE);
        commands.addOnceDone("members remove " + STREAMS + " " + SampleGroups.MEMBER);
        commands.addOnceDone("groups reset-topology " + STREAMS);
        commands.addOnceDone("groups delete " + STREAMS);
        commands.addOnceDone("groups release " + CONSUMERS);
        commands.addOnceDone("groups release --all");
    }

    private void addOfflineCommands(Path config) throws Exception {
        CommandSurface commands = new CommandSurface(build, surface);
        commands.addOnce("check-config", "", config);
        commands.addOnce("check-config", "faults", Files.writeString(directory.resolve("faults.yaml"), "cluster: {}"));
        commands.addOnce("nodes recover --config", "", config);
        commands.addOnce("restore --check", "", directory.resolve("backup"));
        commands.addOnce("restore --config", "", config("restored"), directory.resolve("backup"));
        commands.addOnce("groups list --timeout 1", "no node", "--admin=127.0.0.1:" + rpcPort);
    }

    private void addUnhealthyCluster() throws Exception {
        try (RpcServer server = new RpcServer(0, List.of(new UnhealthyCluster()))) {
            CommandSurface commands = new CommandSurface(build, surface, "--admin=127.0.0.1:" + server.port());
            commands.addOnce("cluster status", "a node is down");
            commands.addOnce("groups list", "a shard is missing");
            commands.addOnce("cluster transfer --shard 0 --to a", "");
            commands.addOnce("nodes add b --raft b:7071 --rpc b:7070", "");
            commands.addOnce("nodes replace b", "");
            commands.addOnce("nodes remove c", "");
        }
    }

    /** A second node has what the first leaves at its default: certificates, and a view of the brokers' own groups. */
    private void addWatchingNode() throws Exception {
        Path certs = directory.resolve("watching-certs");
        Build.Run made = build.run(List.of("certs", "--out=" + certs, "--node=a=127.0.0.1", "--operator=operator"));
        assertThat(made.exit()).as("%s", made).isZero();
        String tls = ", tlsDirectory: '%s'".formatted(certs.resolve("a"));
        AutoCloseable running = build.startNode(config("watching", tls, ", allGroups: true"));
        try (running;
                Consumer<?, ?> consumer = SampleGroups.consumerAt(brokers)) {
            SampleGroups.fallBehind(consumer, brokers);
            CommandSurface commands = new CommandSurface(
                    build, surface, "--admin=127.0.0.1:" + rpcPort, "--tls-directory=" + certs.resolve("operator"));
            commands.addKeysOnceDone("groups explain " + WATCHED, "type", "migration", "tooEarly");
            commands.addOnceDone("groups describe " + WATCHED, "Stable");
            new HttpSurface(surface).addMetrics(monitoringPort, "muster_certificate_");
        }
    }

    private Path config(String data) throws IOException {
        return config(data, "", "");
    }

    private Path config(String data, String moreOfCluster, String moreOfHealth) throws IOException {
        String file = """
                cluster: {name: surface%s}
                node: {id: a, dataDirectory: '%s'}
                nodes: [{id: a, raft: '127.0.0.1:%d', rpc: '127.0.0.1:%d'}]
                gateway: {listenHost: 127.0.0.1, advertisedHost: 127.0.0.1, basePort: %d}
                upstream: {bootstrapServers: ['%s']}
                raft: {electionTimeoutMin: 300ms, electionTimeoutMax: 600ms}
                coordinator:
                  consumer: {sessionTimeout: 10m, maxSessionTimeout: 10m}
                  streams: {sessionTimeout: 10m, maxSessionTimeout: 10m, initialRebalanceDelay: 0ms}
                monitoring: {port: %d, groups: '.*'}
                console: {port: %d}
                disk: {warnBelowMegabytes: 0, refuseBelowMegabytes: 0, stopBelowMegabytes: 0}
                health: {interval: 500ms%s}
                """.formatted(
                        moreOfCluster,
                        Files.createDirectory(directory.resolve(data)),
                        raftPort,
                        rpcPort,
                        gatewayPort,
                        brokers.bootstrap(),
                        monitoringPort,
                        consolePort,
                        moreOfHealth);
        return Files.writeString(directory.resolve(data + ".yaml"), file);
    }
}
