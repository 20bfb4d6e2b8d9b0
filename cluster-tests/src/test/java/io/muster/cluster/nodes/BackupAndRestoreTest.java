package io.muster.cluster.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.grpc.StatusRuntimeException;
import io.muster.cli.Main;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ConsumingMember;
import io.muster.cluster.kit.CopyApplication;
import io.muster.cluster.kit.GroupView;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.nodes.MusterLayout.Place;
import io.muster.cluster.soak.OffsetWatch;
import io.muster.cluster.soak.Violations;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A cluster is lost some time after its backup and restored on other nodes with more shards, while its clients keep running. Then it comes back. */
@Tag("full")
@OneClusterAtATime
class BackupAndRestoreTest {
    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int PARTITIONS = 4;
    private static final String INPUT = "restore-numbers";
    private static final String OUTPUT = "restore-copies";
    private static final String READERS = "restore-readers";
    private static final String YOUNGER = "restore-younger";
    private static final String ADOPTED = "restore-adopted";
    private static final String COPIER = "restore-copier";
    private static final String QUICK = """
            coordinator:
              consumer: {heartbeatInterval: 500ms, minHeartbeatInterval: 500ms}
              streams: {heartbeatInterval: 500ms, minHeartbeatInterval: 500ms}
            """;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final Violations violations = new Violations();
    private final ConcurrentMap<String, Integer> read = new ConcurrentHashMap<>();
    private final ConcurrentMap<String, Integer> readByYounger = new ConcurrentHashMap<>();
    private final ConcurrentMap<String, Integer> readByAdopted = new ConcurrentHashMap<>();
    private final List<ConsumingMember> readers = new ArrayList<>();

    @TempDir
    Path directory;

    private NumberedTopic numbers;
    private CopyApplication copier;

    @AfterEach
    void close() {
        assertAll(open.stream().<Executable>map(each -> each::close));
    }

    @Test
    void restoredCluster_takesOverAllGroupsAndTheirLiveClients_andKeepsThemFromTheOldOne() throws Exception {
        // Given a backup from a follower
        MusterLayout layout = MusterLayout.of(3, KAFKA.brokers(), QUICK, IntUnaryOperator.identity())
                .withShards(2);
        MusterCluster old = keep(MusterCluster.start(layout, KAFKA.brokers()));
        startClients(old);
        Path file = directory.resolve("muster.backup");
        assertThat(muster(old.follower(), "backup", file.toString())).contains("2 group(s)");

        // And a cluster that moves on: another leader with other claim marks, another member, two more groups
        MusterNode leader = old.awaitLeader(old.nodes());
        leader.stop();
        readers.add(reader(old, READERS, read));
        ConsumingMember younger = reader(old, YOUNGER, readByYounger);
        muster(old.others(leader).get(0), "groups", "config", ADOPTED, "--set=consumer.adopt.classic.enable=true");
        Map<String, String> classic = Map.of("bootstrap.servers", old.bootstrap(), "group.protocol", "classic");
        ConsumingMember adopted =
                keep(new ConsumingMember(classic, ADOPTED, INPUT, readByAdopted).expectingToBeFenced());
        awaitShared();
        processMore();
        awaitReadByYoungerGroups();
        await().atMost(LIMIT)
                .ignoreException(StatusRuntimeException.class)
                .until(() ->
                        claim(old.others(leader).get(0), ADOPTED).getState() == GroupDetails.Claim.State.STATE_HELD);
        int lastEpoch = GroupView.of(old.others(leader).get(0), READERS).epoch();

        // When
        old.others(leader).forEach(MusterNode::kill);
        MusterCluster restored = restore(file, layout);

        // Then
        await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(younger.timesLost()).isPositive();
            assertThat(readers).allSatisfy(each -> assertThat(each.timesLost()).isPositive());
        });
        awaitShared();
        processMore();
        awaitReadByYoungerGroups();
        assertThat(adopted.failure()).isNull();
        GroupView view = GroupView.of(restored.nodes().get(0), READERS);
        assertThat(view.epoch()).isGreaterThan(lastEpoch);
        assertThat(view.memberIds()).hasSize(2);
        restored.awaitEqualStores();
        assertThat(muster(restored.follower(), "nodes", "list"))
                .contains("new-node1", "new-node2", "new-node3")
                .doesNotContainPattern("(?m)^node");

        // When the old cluster comes back
        MusterNode returned = comeBack(layout);

        // Then it is told why it has lost the groups, and the restored one notices nothing
        for (String group : List.of(READERS, YOUNGER, COPIER)) {
            await().atMost(LIMIT)
                    .ignoreException(StatusRuntimeException.class)
                    .untilAsserted(() -> assertThat(claim(returned, group).getDetail())
                            .contains("restored from a backup has replaced this one"));
        }
        processMore();
        assertThat(GroupView.of(restored.nodes().get(0), READERS)).isEqualTo(view);
        assertThat(claim(restored.nodes().get(0), READERS).getState()).isEqualTo(GroupDetails.Claim.State.STATE_HELD);
        violations.assertNone();
    }

    private void startClients(MusterCluster muster) throws Exception {
        String brokers = KAFKA.brokers().bootstrap();
        numbers = keep(new NumberedTopic(brokers, INPUT, PARTITIONS));
        NumberedTopic.create(brokers, OUTPUT, PARTITIONS, 1);
        keep(new OffsetWatch(brokers, List.of(READERS, YOUNGER, ADOPTED, COPIER), violations));
        readers.add(reader(muster, READERS, read));
        copier = keep(new CopyApplication(
                muster.bootstrap(),
                new CopyApplication.Copy(COPIER, INPUT, OUTPUT, 1, "exactly_once_v2"),
                directory.resolve("state")));
        processMore();
    }

    /** Other ids, other raft and rpc ports, and each shard has groups of both old ones; the clients find the gateways where the old ones were. */
    private MusterCluster restore(Path file, MusterLayout old) throws IOException {
        List<Integer> ports = new ArrayList<>(TestPorts.find(2 * old.places().size()));
        MusterLayout layout = moved(
                        old,
                        place -> new Place(
                                "new-" + place.id(),
                                place.host(),
                                ports.removeFirst(),
                                ports.removeFirst(),
                                place.gatewayPort(),
                                place.directory()))
                .withShards(3);
        Place place = layout.places().get(1);
        Files.createDirectories(place.data());
        Files.writeString(place.config(), layout.config(place));
        muster(List.of("restore", file.toString(), "--change-shards", "--config=" + place.config()));
        return keepLast(MusterCluster.start(layout, KAFKA.brokers()));
    }

    /** Starts a majority of the old nodes on their data, with gateways that no client knows. */
    private MusterNode comeBack(MusterLayout old) {
        MusterLayout layout = moved(
                old,
                place -> new Place(
                        place.id(),
                        place.host(),
                        place.raftPort(),
                        place.rpcPort(),
                        TestPorts.findOne(),
                        place.directory()));
        List<MusterNode> nodes = layout.places().stream()
                .limit(2)
                .map(place -> keep(new MusterNode(layout, place)))
                .toList();
        nodes.forEach(MusterNode::launch);
        nodes.forEach(MusterNode::awaitReady);
        return nodes.get(0);
    }

    private static MusterLayout moved(MusterLayout layout, UnaryOperator<Place> move) {
        return new MusterLayout(
                layout.places().stream().map(move).toList(),
                layout.upstream(),
                layout.extra(),
                layout.rpcProxies(),
                layout.advertise(),
                layout.shards(),
                layout.tls());
    }

    private ConsumingMember reader(MusterCluster muster, String group, ConcurrentMap<String, Integer> seen) {
        return keep(new ConsumingMember(muster.bootstrap(), group, INPUT, seen).expectingToBeFenced());
    }

    private void awaitShared() {
        await("each partition has one owner")
                .atMost(LIMIT)
                .untilAsserted(() -> assertThat(readers).allSatisfy(each -> {
                    assertThat(each.failure()).isNull();
                    assertThat(each.partitions()).isEqualTo(PARTITIONS / readers.size());
                }));
    }

    private void awaitReadByYoungerGroups() {
        await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(readByYounger.keySet())
                    .as(YOUNGER)
                    .isEqualTo(numbers.eachOnce().keySet());
            assertThat(readByAdopted.keySet())
                    .as(ADOPTED)
                    .isEqualTo(numbers.eachOnce().keySet());
        });
    }

    /** The consumers must read every number, and the application must copy each exactly once. */
    private void processMore() {
        numbers.write(100);
        await().atMost(LIMIT)
                .failFast(
                        () -> readers.forEach(each -> assertThat(each.failure()).isNull()))
                .untilAsserted(() ->
                        assertThat(read.keySet()).isEqualTo(numbers.eachOnce().keySet()));
        await().atMost(LIMIT)
                .failFast(() -> assertThat(copier.failure()).isNull())
                .untilAsserted(
                        () -> assertThat(CopyApplication.output(KAFKA.brokers().bootstrap(), OUTPUT))
                                .isEqualTo(numbers.eachOnce()));
    }

    private static GroupDetails.Claim claim(MusterNode asked, String group) {
        return asked.admin()
                .describeGroup(
                        AdminWire.GroupRequest.newBuilder().setGroupId(group).build())
                .getClaim();
    }

    private static String muster(MusterNode asked, String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.addAll(asked.adminOptions());
        arguments.addAll(List.of("--connect-timeout=20", "--timeout=60"));
        return muster(arguments);
    }

    private static String muster(List<String> arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        int exit = new CommandLine(Main.class).setOut(writer).setErr(writer).execute(arguments.toArray(String[]::new));
        assertThat(exit).as(output.toString()).isZero();
        return output.toString();
    }

    /** Closes it before all that was kept so far. */
    private <T extends AutoCloseable> T keep(T resource) {
        open.push(resource);
        return resource;
    }

    /** Closes it after the clients, which would otherwise wait for a coordinator. */
    private MusterCluster keepLast(MusterCluster muster) {
        open.addLast(muster);
        return muster;
    }
}
