package io.muster.cluster.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.cluster.kafka.ChildProcess;
import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.nodes.AdminRun;
import io.muster.cluster.nodes.PreviousRelease;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseDataJsonConverter;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseDataJsonConverter;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lets three nodes of a release write the fixtures that {@link ReleasedDataTest} opens. {@code -Dfixtures.record=NAME} names them, and
 * {@link PreviousRelease} says how to name the release. Needs Linux and {@code unshare}.
 */
@Tag("soak")
@EnabledIfSystemProperty(named = "fixtures.record", matches = ".+")
class RecordFixturesTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** RocksDB and Ratis write the name of the host into their files. */
    private static final ChildProcess.Surroundings ON_LOCALHOST = new ChildProcess.Surroundings(
            List.of("unshare", "--map-root-user", "--uts", "sh", "-c", "hostname localhost && exec \"$@\"", "sh"),
            Map.of());

    private final Path fixtures = ReleasedDataTest.FIXTURES.resolve(System.getProperty("fixtures.record"));
    private final PreviousRelease release = PreviousRelease.find();
    private final ReleaseCommands commands = new ReleaseCommands(release);
    private final ServerSocket reservation = FixtureNode.reservePorts();
    private final KafkaBrokers kafka =
            KafkaBrokers.start(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4).property("broker.rack", "east"));
    private final int gatewayPort = TestPorts.findRange(FixtureNode.ALL.size());
    private final List<ChildProcess> nodes = new ArrayList<>();
    private final SortedSet<String> groupIds = new TreeSet<>();

    RecordFixturesTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        nodes.forEach(ChildProcess::close);
        kafka.close();
        reservation.close();
    }

    @Test
    void record(@TempDir Path cluster, @TempDir Path backup) throws Exception {
        createTopics();
        recordOrderlyStop(cluster);
        recordCrash(cluster, backup);
    }

    /** The claims of empty groups are given up here, and held in the second run. */
    private void recordOrderlyStop(Path cluster) throws IOException {
        start(cluster, "emptyGroupRelease: 1s\n  emptyGroupCheckInterval: 1s");
        if (supportsLevel(11)) {
            addExpiredGroup();
        }
        if (supportsLevel(10)) {
            // Only without that key do claims leave early, after 25 s. The load plan takes longer than that.
            stopNodes();
            start(cluster, "");
        }
        try (RawKafka gateway = RawKafka.reconnecting(gatewayPort).waitAtMost(TIMEOUT)) {
            FixtureGroups groups = new FixtureGroups(gateway, commands, "first-");
            groups.addGroupsWithoutMembers();
            groups.addConsumerGroups();
            addOtherGroups(groups);
            print(gateway, groups, cluster);
        }
        stopNodes();
        FixtureArchive.pack(cluster, fixtures.resolve("stopped" + FixtureArchive.SUFFIX));
    }

    /** All changes of this run are in the logs only, and the last node misses half of them. */
    private void recordCrash(Path cluster, Path backup) throws IOException {
        start(cluster, "emptyGroupRelease: 20d");
        try (RawKafka gateway = RawKafka.reconnecting(gatewayPort).waitAtMost(TIMEOUT)) {
            FixtureGroups groups = new FixtureGroups(gateway, commands, "second-");
            if (supportsLevel(5)) {
                storeNodeDirectory();
            }
            groups.addConsumerGroups();
            nodes.get(2).kill();
            addOtherGroups(groups);
            groups.addGroupsWithoutMembers();
            groups.changeGroupsOf("first-");
            print(gateway, groups, cluster);
        }
        if (supportsLevel(5)) {
            commands.require("backup", backup.resolve(ReleasedDataTest.BACKUP).toString());
            Files.copy(cluster.resolve(ReleasedDataTest.PRINTED), backup.resolve(ReleasedDataTest.PRINTED));
            FixtureArchive.pack(backup, fixtures.resolve("backup" + FixtureArchive.SUFFIX));
        }
        nodes.forEach(ChildProcess::kill);
        FixtureArchive.pack(cluster, fixtures.resolve("killed" + FixtureArchive.SUFFIX));
    }

    private void addExpiredGroup() {
        try (RawKafka gateway = RawKafka.reconnecting(gatewayPort).waitAtMost(TIMEOUT);
                Admin brokers = Admin.create(Map.of("bootstrap.servers", kafka.bootstrap()))) {
            FixtureGroups groups = new FixtureGroups(gateway, commands, "first-");
            groups.addExpiredGroup(brokers);
            groupIds.addAll(groups.ids());
        }
    }

    private void addOtherGroups(FixtureGroups groups) throws IOException {
        if (supportsLevel(11)) {
            groups.addGroupsOfLevel11();
        }
        // These take a minute, so they come before the groups whose state expires.
        if (supportsLevel(10)) {
            groups.addGroupsOfLevel10(kafka.bootstrap());
        }
        groups.addStreamsGroups();
        if (supportsLevel(5)) {
            groups.addGroupsOfLevel5();
        }
        if (supportsLevel(7)) {
            groups.addGroupsOfLevel7();
        }
        if (supportsLevel(8)) {
            groups.addGroupsOfLevel8();
        }
        if (supportsLevel(9)) {
            groups.addGroupsOfLevel9();
        }
    }

    /** The nodes are stored only once they have changed. */
    private void storeNodeDirectory() {
        FixtureNode absent = new FixtureNode(4);
        commands.require("nodes", "add", absent.id(), "--raft=" + absent.raft(), "--rpc=" + absent.rpc());
        commands.require("nodes", "remove", absent.id());
        commands.require("nodes", "list", "--wait");
    }

    /** The first release with level 5 was also the first with backups. */
    private boolean supportsLevel(int level) throws IOException {
        AdminRun status = commands.run(FixtureNode.ALL.get(0), "cluster", "status", "-o=json");
        return JSON.readTree(status.output())
                        .requiredAt("/nodes/0/supportedFeatureLevel")
                        .asInt()
                >= level;
    }

    private void createTopics() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrap()))) {
            admin.createTopics(FixtureGroups.TOPICS.entrySet().stream()
                            .map(topic -> new NewTopic(topic.getKey(), topic.getValue(), (short) 1))
                            .toList())
                    .all()
                    .get();
        }
    }

    private void start(Path cluster, String coordinatorKeys) throws IOException {
        Path logs = Files.createTempDirectory(
                Files.createDirectories(Path.of("target", "muster").toAbsolutePath()), "fixtures-");
        nodes.clear();
        for (FixtureNode node : FixtureNode.ALL) {
            String more = """
                      %s
                    gateway: {listenHost: 127.0.0.1, basePort: %d}
                    upstream: {bootstrapServers: ['%s']}
                    """.formatted(coordinatorKeys, gatewayPort + nodes.size(), kafka.bootstrap());
            Path config = node.writeConfig(
                    logs.resolve(node.id() + ".yaml"), cluster, FixtureNode.ALL, "[coordinator, gateway]", more);
            nodes.add(ChildProcess.start(
                    ON_LOCALHOST,
                    node.id(),
                    logs.resolve(node.id() + ".log"),
                    List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                    release.classPath(),
                    List.of("io.muster.cli.Main", "server", "--config", config.toString())));
        }
        nodes.forEach(node -> node.awaitLine("Muster is ready", TIMEOUT));
        await("every shard has a leader")
                .atMost(TIMEOUT)
                .until(() ->
                        commands.run(FixtureNode.ALL.get(0), "groups", "list").exit() == 0);
    }

    /** Each node stops without a quorum. A successor would fence the claims, which would then differ from the print. */
    private void stopNodes() {
        nodes.forEach(ChildProcess::pause);
        for (ChildProcess node : nodes) {
            node.resume();
            node.stop();
        }
    }

    /** Writes what the release says about each group, once that has stopped changing. */
    private void print(RawKafka gateway, FixtureGroups added, Path cluster) throws IOException {
        groupIds.addAll(added.ids());
        List<JsonNode> prints = new ArrayList<>(List.of(groups(gateway)));
        await().pollInSameThread()
                .pollInterval(Duration.ofSeconds(2))
                .atMost(TIMEOUT)
                .until(() -> {
                    prints.add(0, groups(gateway));
                    return prints.get(0).equals(prints.get(1));
                });
        ObjectNode printed = JSON.createObjectNode().put("at", Instant.now().toString());
        printed.set("list", JSON.readTree(commands.require("groups", "list", "-o=json")));
        printed.set("groups", prints.get(0));
        JSON.writerWithDefaultPrettyPrinter()
                .writeValue(cluster.resolve(ReleasedDataTest.PRINTED).toFile(), printed);
    }

    private JsonNode groups(RawKafka gateway) throws IOException {
        ObjectNode groups = JSON.createObjectNode();
        for (String groupId : groupIds) {
            ObjectNode group = groups.putObject(groupId);
            for (String command : List.of("describe", "history")) {
                AdminRun run = commands.run(FixtureNode.ALL.get(0), "groups", command, groupId, "-o=json");
                group.set(command, run.exit() == 0 ? JSON.readTree(run.output()) : null);
            }
            // It is computed from two clocks, so it differs from one print to the next. It is not stored.
            group.findParents("lastHeartbeat").forEach(member -> ((ObjectNode) member).remove("lastHeartbeat"));
            group.set("configs", configs(gateway, groupId));
            group.setAll(FixtureReports.of(groupId, words -> commands.run(FixtureNode.ALL.get(0), words)));
            if (group.hasNonNull("describe")) {
                boolean streams = group.at("/describe/type").asText().equalsIgnoreCase("streams");
                group.set("kafka", streams ? streamsGroup(gateway, groupId) : consumerGroup(gateway, groupId));
            }
        }
        return groups;
    }

    private static JsonNode configs(RawKafka gateway, String groupId) {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsRequestData.DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.GROUP.id())
                        .setResourceName(groupId)
                        .setConfigurationKeys(null)));
        DescribeConfigsResponseData.DescribeConfigsResult result = gateway.call(
                        ApiKeys.DESCRIBE_CONFIGS, 4, request, DescribeConfigsResponseData.class)
                .results()
                .get(0);
        assertThat(result.errorCode()).as("%s", result).isZero();
        ObjectNode configs = JSON.createObjectNode();
        result.configs().stream()
                .filter(config -> config.configSource() == ConfigSource.GROUP_CONFIG.id())
                .forEach(config -> configs.put(config.name(), config.value()));
        return configs;
    }

    private static JsonNode consumerGroup(RawKafka gateway, String groupId) {
        ConsumerGroupDescribeResponseData response = gateway.call(
                ApiKeys.CONSUMER_GROUP_DESCRIBE,
                1,
                new ConsumerGroupDescribeRequestData().setGroupIds(List.of(groupId)),
                ConsumerGroupDescribeResponseData.class);
        return ConsumerGroupDescribeResponseDataJsonConverter.write(response, (short) 1)
                .requiredAt("/groups/0");
    }

    private static JsonNode streamsGroup(RawKafka gateway, String groupId) {
        StreamsGroupDescribeResponseData response = gateway.call(
                ApiKeys.STREAMS_GROUP_DESCRIBE,
                1,
                new StreamsGroupDescribeRequestData()
                        .setGroupIds(List.of(groupId))
                        .setIncludeTopologyDescription(true),
                StreamsGroupDescribeResponseData.class);
        return StreamsGroupDescribeResponseDataJsonConverter.write(response, (short) 1)
                .requiredAt("/groups/0");
    }
}
