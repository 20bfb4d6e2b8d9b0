package io.muster.cluster.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.muster.cli.groups.output.GroupJson;
import io.muster.cluster.ClusterIdentity;
import io.muster.cluster.nodes.AdminRun;
import io.muster.cluster.nodes.EmbeddedNode;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupDescription;
import io.muster.core.message.Response;
import io.muster.core.value.GroupType;
import io.muster.gateway.coordinator.ClusterCoordinator;
import io.muster.gateway.coordinator.CoordinatorClientConfig;
import io.muster.gateway.coordinator.CoordinatorClientConfig.NodeAddress;
import io.muster.gateway.coordinator.TopicLease;
import io.muster.gateway.coordinator.TopicWatcher;
import io.muster.gateway.kafka.api.groups.DescribedStreamsGroups;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire.ClusterStatusRequest;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.rpc.proto.AdminWire.ShardState;
import io.muster.runtime.port.TopicReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseDataJsonConverter.DescribedGroupJsonConverter;

/**
 * Nodes of this build on a fixture's data, in the tests' JVM. Their clock begins where the fixture's ended, so nothing has expired. They
 * have no brokers, which would not know the fixture's topics and claims and so would change its groups.
 */
final class OpenedFixture implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final ServerSocket reservation = FixtureNode.reservePorts();
    private final List<EmbeddedNode> running = new CopyOnWriteArrayList<>();
    private final ClusterCoordinator gateway;
    private final ManagedChannel channel;

    private OpenedFixture(List<FixtureNode> nodes, List<Path> configs, Instant at) {
        InstantSource clock = InstantSource.offset(InstantSource.system(), Duration.between(Instant.now(), at));
        try {
            inParallel(configs, config -> running.add(EmbeddedNode.start(config, clock)));
        } catch (RuntimeException e) {
            stopNodes();
            throw e;
        }
        this.gateway = connect(nodes);
        this.channel = Grpc.newChannelBuilder("dns:///" + nodes.get(0).rpc(), InsecureChannelCredentials.create())
                .build();
    }

    /** @param cluster holds the data directories of three nodes */
    static OpenedFixture start(Path cluster, Instant at) throws IOException {
        return new OpenedFixture(FixtureNode.ALL, writeConfigs(cluster, FixtureNode.ALL), at);
    }

    /** Restores a backup into a cluster of one node, beside the file. */
    static OpenedFixture restore(Path backup, Instant at) throws IOException {
        List<FixtureNode> nodes = FixtureNode.ALL.subList(0, 1);
        List<Path> configs = writeConfigs(backup.getParent(), nodes);
        AdminRun restore = AdminRun.of(List.of("restore", backup.toString(), "--config=" + configs.get(0)));
        assertThat(restore.exit()).as(restore.output()).isZero();
        return new OpenedFixture(nodes, configs, at);
    }

    /** What {@code muster groups list} prints, once every shard has a leader. */
    JsonNode list() {
        return untilAnswered(() -> {
            assertThat(gateway.hasAllLeaders()).as("every shard has a leader").isTrue();
            AdminRun run = run("groups", "list", "-o=json");
            assertThat(run.exit()).as(run.output()).isZero();
            return parse(run.output());
        });
    }

    /** A group in the form in which {@link RecordFixturesTest} prints it. It saves the start of a command for each. */
    JsonNode group(String groupId) {
        GroupRequest request = GroupRequest.newBuilder().setGroupId(groupId).build();
        ObjectNode group = JSON.createObjectNode();
        group.set("describe", nullIfAbsent(() -> GroupJson.describe(admin().describeGroup(request))));
        group.set(
                "history",
                nullIfAbsent(
                        () -> GroupJson.history(admin().groupHistory(request).getEntriesList())));
        group.set(
                "configs",
                JSON.valueToTree(ask(new GroupCommand.DescribeConfigs(groupId), Response.Configs.class)
                        .configs()));
        group.setAll(untilAnswered(() -> FixtureReports.of(groupId, OpenedFixture::run)));
        String type = group.at("/describe/type").asText();
        if (type.equals("streams")) {
            group.set("kafka", streamsGroup(groupId));
        } else if (type.equals("consumer")) {
            GroupDescription.Consumer consumer =
                    ask(new GroupCommand.Describe(groupId, GroupType.CONSUMER), GroupDescription.Consumer.class);
            group.putObject("kafka").put("assignorName", consumer.assignorName());
        }
        return group;
    }

    /** Of each shard on each node. */
    List<Integer> featureLevels() {
        return admin().clusterStatus(ClusterStatusRequest.getDefaultInstance()).getNodesList().stream()
                .flatMap(node -> node.getShardsList().stream())
                .map(ShardState::getFeatureLevel)
                .toList();
    }

    /** A node that lagged must catch up, and have the same bytes as the others. */
    void awaitEqualStores() {
        untilAnswered(() -> {
            List<List<String>> digests =
                    admin()
                            .clusterStatus(ClusterStatusRequest.newBuilder()
                                    .setDigests(true)
                                    .build())
                            .getNodesList()
                            .stream()
                            .map(node -> node.getShardsList().stream()
                                    .map(ShardState::getStoreDigest)
                                    .toList())
                            .toList();
            assertThat(digests.get(0)).hasSize(FixtureNode.SHARDS).doesNotContain("");
            return assertThat(digests).hasSameSizeAs(running).containsOnly(digests.get(0));
        });
    }

    @Override
    public void close() {
        channel.shutdownNow();
        gateway.close();
        stopNodes();
    }

    private static AdminRun run(String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.add("--admin=" + FixtureNode.ALL.get(0).rpc());
        return AdminRun.of(arguments);
    }

    private void stopNodes() {
        try (reservation) {
            inParallel(running, EmbeddedNode::close);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As StreamsGroupDescribe answers. */
    private JsonNode streamsGroup(String groupId) {
        GroupDescription.Streams group =
                ask(new GroupCommand.Describe(groupId, GroupType.STREAMS), GroupDescription.Streams.class);
        return parse(DescribedGroupJsonConverter.write(
                        DescribedStreamsGroups.withDescription(
                                DescribedStreamsGroups.group(group).setAssignorName(group.assignorName()),
                                group.topologyDescription()),
                        (short) 1)
                .toString());
    }

    private <T> T ask(GroupCommand command, Class<T> type) {
        return untilAnswered(() -> {
            Response response = gateway.submit(command).join();
            assertThat(response).as("%s", command).isInstanceOf(type);
            return type.cast(response);
        });
    }

    private AdminServiceGrpc.AdminServiceBlockingStub admin() {
        return AdminServiceGrpc.newBlockingStub(channel).withDeadlineAfter(TIMEOUT);
    }

    private static JsonNode nullIfAbsent(Supplier<Object> call) {
        return untilAnswered(() -> {
            try {
                return parse(JSON.valueToTree(call.get()).toString());
            } catch (StatusRuntimeException e) {
                assertThat(e.getStatus().getCode()).as("%s", e).isEqualTo(Status.Code.NOT_FOUND);
                return JSON.nullNode();
            }
        });
    }

    /** Repeats a question while its assertions fail, as they do while a shard changes its leader. */
    private static <T> T untilAnswered(Supplier<T> question) {
        List<T> answers = new ArrayList<>();
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .atMost(TIMEOUT)
                .untilAsserted(() -> answers.add(question.get()));
        return answers.get(0);
    }

    /** Numbers get the types that they have when read from a fixture. */
    static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> writeConfigs(Path cluster, List<FixtureNode> nodes) throws IOException {
        List<Path> configs = new ArrayList<>();
        for (FixtureNode node : nodes) {
            configs.add(node.writeConfig(
                    cluster.resolve(node.id() + ".yaml"),
                    cluster,
                    nodes,
                    "[coordinator]",
                    "  emptyGroupRelease: 20d\n"));
        }
        return configs;
    }

    /** The coordinator's client of a gateway whose brokers never answer. */
    private static ClusterCoordinator connect(List<FixtureNode> nodes) {
        CoordinatorClientConfig config = new CoordinatorClientConfig(
                new ClusterIdentity(
                        FixtureNode.CLUSTER,
                        "",
                        FixtureNode.SHARDS,
                        nodes.stream().map(FixtureNode::id).toList()),
                "test",
                nodes.stream()
                        .map(node -> new NodeAddress(node.id(), "127.0.0.1", node.rpcPort()))
                        .toList(),
                TIMEOUT,
                TIMEOUT,
                null);
        return new ClusterCoordinator(config, Optional.empty(), (task, givenUp, report) -> {}, new SilentTopics());
    }

    private static <T> void inParallel(List<T> items, Consumer<T> action) {
        CompletableFuture.allOf(items.stream()
                        .map(item ->
                                CompletableFuture.runAsync(() -> action.accept(item), task -> new Thread(task).start()))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    private static final class SilentTopics implements TopicWatcher {
        @Override
        public void watch(TopicLease lease, Set<String> names, Consumer<TopicReport> report) {}

        @Override
        public void refresh(TopicLease lease, Set<String> names, Set<String> deleted) {}

        @Override
        public void end(TopicLease lease) {}
    }
}
