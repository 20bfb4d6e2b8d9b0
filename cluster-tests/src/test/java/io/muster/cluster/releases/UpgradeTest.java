package io.muster.cluster.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.backup.BackupReader;
import io.muster.cluster.ShardRouter;
import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.kit.ErrorProbe;
import io.muster.cluster.kit.Workload;
import io.muster.cluster.nodes.AdminRun;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.cluster.nodes.PreviousRelease;
import io.muster.cluster.order.GroupConnection;
import io.muster.core.limit.ClientLimit;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.BrokerOutcome.Occupants;
import io.muster.core.message.Command;
import io.muster.core.message.FeatureLevel;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsCommand.InternalTopicsReported;
import io.muster.core.value.GroupError;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.rpc.proto.AdminWire.NodeState;
import io.muster.rpc.proto.AdminWire.NodeStatusRequest;
import io.muster.rpc.proto.AdminWire.Refusal;
import io.muster.rpc.proto.AdminWire.ShardState;
import io.muster.rpc.proto.Wire;
import io.muster.session.GatewayPresence;
import io.muster.session.GatewayPresence.Details;
import io.muster.session.GatewayWarning;
import io.muster.session.GatewayWarning.Kind;
import io.muster.session.GatewayWarning.LeaderlessOffsets;
import io.muster.session.Reaches;
import io.muster.wire.CommandCodec;
import io.muster.wire.OperationCodec;
import io.muster.wire.PresenceCodec;
import io.muster.wire.ResponseCodec;
import io.muster.wire.WarningCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps of docs/upgrade.md, from the {@link PreviousRelease} to this build, while clients work. */
@Tag("full")
@Isolated("It builds a release, whose nodes and commands then start without a class archive, and must answer in time.")
class UpgradeTest {
    private static final Logger LOG = LoggerFactory.getLogger(UpgradeTest.class);

    private static final Workload.Names NAMES = Workload.Names.of("upgraded");
    private static final int SHARDS = 3;
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final List<ErrorProbe> probes = new ArrayList<>();
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();

    private int probesStarted;

    @AfterEach
    void stopTheLoad() {
        writer.shutdownNow();
        probes.forEach(ErrorProbe::close);
    }

    @Test
    void rollingUpgrade_fromTheLastRelease_withARollback_costsNoRebalance(@TempDir Path stateDir) throws Exception {
        PreviousRelease previous = PreviousRelease.find();
        try (KafkaBrokers brokers = KafkaBrokers.start(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));
                MusterCluster muster = MusterCluster.startSharded(brokers, SHARDS, node -> node.install(previous));
                Workload workload = Workload.start(brokers, muster, NAMES, stateDir)) {
            // Given
            Future<?> writing = writer.scheduleWithFixedDelay(() -> workload.write(5), 0, 500, TimeUnit.MILLISECONDS);
            List<Integer> epochs = awaitStableEpochs(muster);
            MusterNode first = muster.nodes().get(0);
            int oldLevel = levelsOf(first).get(0);
            muster.awaitSpreadLeaders();
            KeptGroups.configure(muster.bootstrap(), NAMES);
            String asOperator = " " + String.join(" ", first.adminOptions());
            KeptGroups before = KeptGroups.read(muster.bootstrap(), words -> previous.muster(words + asOperator));
            assertThat(before.groups()).containsOnlyKeys(NAMES.consumers(), NAMES.streams());
            settle(muster, "before");

            // When
            assertLevelIsNotRaised(muster, oldLevel);
            roll(muster, first, MusterNode::installThisBuild);
            previous.muster("doctor" + asOperator);
            assertRefusalsKeepTheirCause(muster);
            assertWarningsKeepTheirKind(muster, previous);
            for (MusterNode node : muster.others(first)) {
                assertLevelIsNotRaised(muster, oldLevel);
                roll(muster, node, MusterNode::installThisBuild);
            }
            roll(muster, first, node -> node.install(previous));
            roll(muster, first, MusterNode::installThisBuild);
            assertThat(first.run("cluster raise-level").output()).contains("level " + FeatureLevel.SUPPORTED);
            settle(muster, "the level is raised");
            Path backup = stateDir.resolve("scheduled.backup");
            previous.muster("backup " + backup + asOperator);
            assertThat(BackupReader.check(backup).featureLevel()).isEqualTo(FeatureLevel.SUPPORTED);
            if (oldLevel < FeatureLevel.SUPPORTED) {
                assertDowngradeIsRefused(muster, first, previous);
            }

            // Then
            assertThat(probes).flatMap(ErrorProbe::errors).isEmpty();
            assertThat(writing).isNotDone();
            writer.shutdown();
            await().atMost(LIMIT).until(writer::isTerminated);
            probes.forEach(ErrorProbe::close);
            workload.awaitProcessed();
            workload.assertNobodyNoticed(workload.groups());
            assertThat(awaitStableEpochs(muster)).isEqualTo(epochs);
            before.assertAllAreIn(KeptGroups.read(
                    muster.bootstrap(), words -> first.run(words).output()));
            assertThat(muster.nodes()).flatMap(UpgradeTest::levelsOf).containsOnly(FeatureLevel.SUPPORTED);
            await().atMost(LIMIT)
                    .untilAsserted(
                            () -> assertThat(first.run("doctor --skip-groups").output())
                                    .doesNotContain(" note "));
        }
    }

    /** The last release decodes and encodes each message again, so whatever it does not understand is lost. */
    @Test
    void lastRelease_understandsMessages_thatLackItsOldFields() throws Exception {
        List<GatewayWarning> warnings = List.of(
                new GatewayWarning(Kind.STEPS_ASIDE, "any words"),
                new GatewayWarning(new LeaderlessOffsets(List.of(31, 47), 50), "any words"));
        Command denied =
                new InternalTopicsReported("g", new TreeMap<>(Map.of("a", "lost")), new TreeSet<>(Set.of("b")));
        Response refused = new Response.Refused(GroupError.INVALID_REQUEST, ClientLimit.TASKS.withMessage("any words"));
        BrokerOutcome occupied = new BrokerOutcome.OwnedElsewhere(Occupants.OTHER_CLUSTER, "any words");
        GatewayPresence presence = new GatewayPresence(
                "a", 100, Set.of(1, 100_000), false, new Details(99, Map.of(100_000, 150), "east", Set.of(1)));
        Wire.Reach reach = Reaches.of(1, true, Set.of(1, 2), Set.of("10.0.0.1"), Set.of(), true);

        try (ReleaseCodecs last = new ReleaseCodecs(PreviousRelease.find())) {
            assertThat(WarningCodec.decode(last.repeat(WarningCodec.class, WarningCodec.encode(warnings))))
                    .isEqualTo(warnings);
            assertThat(CommandCodec.decode(last.repeat(CommandCodec.class, CommandCodec.encode(denied))))
                    .isEqualTo(denied);
            assertThat(ResponseCodec.decode(last.repeat(ResponseCodec.class, ResponseCodec.encode(refused))))
                    .isEqualTo(refused);
            assertThat(OperationCodec.decode(last.repeat(OperationCodec.class, OperationCodec.encode(occupied))))
                    .isEqualTo(occupied);
            assertThat(PresenceCodec.decode(last.repeat(PresenceCodec.class, PresenceCodec.encode(presence))))
                    .isEqualTo(presence);
            assertThat(Reaches.ofAny(1, List.of(last.passOn(reach)))).isEqualTo(reach);
        }
    }

    /** Each leader refuses a join at each gateway, which reports that to each node. */
    private static void assertRefusalsKeepTheirCause(MusterCluster muster) {
        List<String> groups = new ArrayList<>();
        for (MusterNode gateway : muster.nodes()) {
            for (int shard = 0; shard < SHARDS; shard++) {
                groups.add(groupIn(shard, "refused-at-" + gateway.id()));
                joinWithTooDeepAPattern(gateway, groups.getLast());
            }
        }
        for (MusterNode node : muster.nodes()) {
            await().atMost(LIMIT)
                    .pollDelay(Duration.ZERO)
                    .untilAsserted(() -> assertThat(groups)
                            .allSatisfy(group -> assertThat(node.admin()
                                            .listRefusals(GroupRequest.newBuilder()
                                                    .setGroupId(group)
                                                    .build())
                                            .getRefusalsList())
                                    .as("%s at %s", group, node.id())
                                    .flatMap(Refusal::getClientsList)
                                    .anyMatch(client -> client.getCause().equals(ClientLimit.PATTERN_DEPTH.name()))));
        }
    }

    private static String groupIn(int shard, String prefix) {
        return IntStream.iterate(0, number -> number + 1)
                .mapToObj(number -> prefix + "-" + number)
                .filter(group -> new ShardRouter(SHARDS).shardOf(group) == shard)
                .findFirst()
                .orElseThrow();
    }

    private static void joinWithTooDeepAPattern(MusterNode gateway, String group) {
        try (GroupConnection connection =
                GroupConnection.open(gateway.gatewayPort(), group, NAMES.input(), Uuid.ZERO_UUID)) {
            RawKafka.Sending join = connection.heartbeat("m", 0);
            ((ConsumerGroupHeartbeatRequestData) join.request())
                    .setSubscribedTopicRegex("(".repeat(101) + ")".repeat(101));
            assertThat(GroupConnection.errorOf(connection.callTogether(join).getFirst()))
                    .isEqualTo(Errors.INVALID_REGULAR_EXPRESSION);
        }
    }

    /** A further gateway of each release has a broker that refuses connections, and tells each node. */
    private static void assertWarningsKeepTheirKind(MusterCluster muster, PreviousRelease previous) throws IOException {
        String founders = muster.nodes().stream()
                .map(node -> "  - {id: %s, raft: '%s', rpc: '%s'}\n"
                        .formatted(node.id(), node.raftAddress(), node.adminAddress()))
                .collect(Collectors.joining());
        try (Socket refusing = new Socket()) {
            refusing.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            List<MusterNode> gateways = Stream.of("of-last-release", "of-this-build")
                    .map(id -> muster.newGateway(id, muster.nodes().getFirst()))
                    .toList();
            gateways.getFirst().install(previous);
            for (MusterNode gateway : gateways) {
                gateway.addConfigEdit(text -> text.replaceFirst(
                        "bootstrapServers: .*", "bootstrapServers: [\"127.0.0.1:" + refusing.getLocalPort() + "\"]"));
                gateway.addConfigEdit(text -> text.replaceFirst("  - \\{id: .*\\R", founders));
                gateway.launch();
            }
            for (MusterNode node : muster.nodes()) {
                await().atMost(LIMIT)
                        .pollDelay(Duration.ZERO)
                        .untilAsserted(() -> assertThat(statusOf(node).getGatewayWarningsList())
                                .as("at %s", node.id())
                                .filteredOn(warning -> warning.getKind().equals(Kind.UPSTREAM_UNREACHABLE.name()))
                                .hasSameSizeAs(gateways));
            }
            gateways.forEach(MusterNode::kill);
        }
    }

    private void roll(MusterCluster muster, MusterNode node, Consumer<MusterNode> change) {
        node.stop();
        change.accept(node);
        node.restart();
        settle(muster, node.id() + " is restarted");
    }

    /** Waits until each node leads a shard, and starts a new group at the next gateway. Its probe stays through the next step. */
    private void settle(MusterCluster muster, String step) {
        List<String> ids = muster.nodes().stream().map(MusterNode::id).toList();
        for (MusterNode node : muster.nodes()) {
            await().atMost(LIMIT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> {
                        AdminRun doctor = node.run("doctor");
                        assertThat(doctor.exit())
                                .as("%s:%n%s", step, doctor.output())
                                .isZero();
                        assertThat(shardsOf(node))
                                .extracting(ShardState::getLeaderId)
                                .isEqualTo(ids);
                    });
        }
        probes.forEach(ErrorProbe::awaitCommit);
        probes.forEach(ErrorProbe::leave);
        assertThat(probes).flatMap(ErrorProbe::errors).as(step).isEmpty();
        probes.clear();
        probes.add(new ErrorProbe(muster.nodes(), NAMES.input(), probesStarted++));
        probes.forEach(ErrorProbe::awaitCommit);
        MusterNode asked = muster.nodes().get(0);
        assertThat(asked.run("groups list").output()).contains(NAMES.consumers(), NAMES.streams());
    }

    private static void assertLevelIsNotRaised(MusterCluster muster, int oldLevel) {
        for (MusterNode node : muster.nodes()) {
            AdminRun raise = node.run("cluster raise-level --level " + (oldLevel + 1));
            assertThat(raise.output())
                    .contains("reads no feature level above " + oldLevel)
                    .hasLineCount(1);
            assertThat(levelsOf(node)).containsOnly(oldLevel);
        }
    }

    /** After kill -9, so that the node has had no chance to write its store on the way out. */
    private void assertDowngradeIsRefused(MusterCluster muster, MusterNode node, PreviousRelease previous) {
        node.kill();
        node.install(previous);
        node.launch();

        assertThat(node.awaitExit(LIMIT)).as(node.said()).isEqualTo(1);
        LOG.warn("the downgrade:\n{}", node.said());
        assertThat(node.said().lines().filter(line -> line.startsWith("muster: ")))
                .singleElement()
                .asString()
                .contains("feature level " + FeatureLevel.SUPPORTED);

        node.kill();
        node.installThisBuild();
        node.restart();
        settle(muster, "the downgrade is undone");
    }

    /** Asks over Kafka's protocol, which every release speaks. */
    private static List<Integer> awaitStableEpochs(MusterCluster muster) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", muster.bootstrap()))) {
            return await("stable groups").atMost(LIMIT).until(() -> stableEpochs(admin), epochs -> !epochs.isEmpty());
        }
    }

    private static List<Integer> stableEpochs(Admin admin) throws ExecutionException, InterruptedException {
        ConsumerGroupDescription consumers = admin.describeConsumerGroups(List.of(NAMES.consumers()))
                .all()
                .get()
                .get(NAMES.consumers());
        StreamsGroupDescription streams = admin.describeStreamsGroups(List.of(NAMES.streams()))
                .all()
                .get()
                .get(NAMES.streams());
        return consumers.groupState() == GroupState.STABLE && streams.groupState() == GroupState.STABLE
                ? List.of(consumers.groupEpoch().orElseThrow(), streams.groupEpoch())
                : List.of();
    }

    private static List<Integer> levelsOf(MusterNode node) {
        return shardsOf(node).stream().map(ShardState::getFeatureLevel).toList();
    }

    private static List<ShardState> shardsOf(MusterNode node) {
        return statusOf(node).getShardsList();
    }

    private static NodeState statusOf(MusterNode node) {
        return node.admin().nodeStatus(NodeStatusRequest.getDefaultInstance());
    }
}
