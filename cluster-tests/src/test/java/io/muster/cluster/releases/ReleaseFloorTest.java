package io.muster.cluster.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kit.Workload;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.cluster.nodes.PreviousRelease;
import io.muster.core.message.FeatureLevel;
import io.muster.rpc.proto.AdminWire.NodeStatusRequest;
import io.muster.rpc.proto.AdminWire.ShardState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The steps of docs/upgrade.md for a release before 0.7.0, and each wrong step on the way, while clients run. */
@Tag("full")
@Isolated("It builds a release, whose nodes then start without a class archive, and must answer in time.")
class ReleaseFloorTest {
    /** 0.6.0, which .ci/run builds too. */
    private static final String OLDER = "e6af3184";

    private static final int OLDER_LEVEL = 11;
    private static final String THE_WAY = "runs a release before 0.7.0, which cannot run beside this one."
            + " Stop all nodes and then upgrade them, or roll the cluster to 0.7.0 first";
    private static final Workload.Names NAMES = Workload.Names.of("floor");
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @AutoClose
    private final KafkaBrokers brokers = KafkaBrokers.start(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    @Test
    void olderCluster_cannotRoll_andComesUpWholeAfterAFullStop(@TempDir Path stateDir) throws Exception {
        PreviousRelease older = PreviousRelease.of(OLDER);
        try (MusterCluster muster = MusterCluster.startSharded(brokers, 3, node -> node.install(older));
                Workload workload = Workload.start(brokers, muster, NAMES, stateDir)) {
            MusterNode first = muster.nodes().get(0);
            MusterNode second = muster.nodes().get(1);
            MusterNode third = muster.nodes().get(2);
            String asOperator = " " + String.join(" ", first.adminOptions());
            KeptGroups.configure(muster.bootstrap(), NAMES);
            KeptGroups before = KeptGroups.read(muster.bootstrap(), words -> older.muster(words + asOperator));
            assertThat(before.groups()).containsOnlyKeys(NAMES.consumers(), NAMES.streams());

            // One new node beside two older ones exits, and changes nothing.
            first.stop();
            List<String> files = filesOf(first);
            first.installThisBuild();
            first.launch();
            assertThat(first.awaitExit(LIMIT)).as(first.said()).isEqualTo(1);
            assertThat(first.said()).contains("muster: node " + second.id() + " " + THE_WAY);
            assertThat(filesOf(first)).isNotEmpty().isEqualTo(files);
            assertThat(levelsOf(second)).containsOnly(OLDER_LEVEL);
            workload.write(100);
            workload.awaitProcessed();

            // It also exits if the older node starts after it.
            second.kill();
            third.kill();
            first.restart();
            second.launch();
            assertThat(first.awaitExit(LIMIT)).as(first.said()).isNotZero();
            assertThat(first.said()).contains("node " + second.id() + " " + THE_WAY);
            // Without a leader it has not applied all of its log.
            assertThat(levelsOf(second)).allMatch(level -> level <= OLDER_LEVEL);

            // A majority of new nodes raises the level while the third is down.
            second.kill();
            second.installThisBuild();
            List.of(first, second).forEach(MusterNode::launch);
            List.of(first, second).forEach(MusterNode::awaitReady);
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(levelsOf(first)).containsOnly(FeatureLevel.FLOOR));

            // From then on an older node or gateway is the one that is refused.
            MusterNode gateway = muster.newGateway("gateway", first);
            String allNodes = Files.readAllLines(first.configFile()).stream()
                    .filter(line -> line.startsWith("  - {id: "))
                    .collect(Collectors.joining("\n"));
            gateway.addConfigEdit(text -> text.replaceFirst("  - \\{id: .*", allNodes));
            gateway.install(older);
            gateway.launch();
            third.launch();
            assertThat(third.awaitExit(LIMIT)).as(third.said()).isNotZero();
            assertThat(third.said()).contains("feature level " + FeatureLevel.FLOOR, "start the newer version");
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(List.of(gateway.said(), first.said()))
                            .allMatch(said -> said.contains("Stop its process, and start it with the nodes' release")));
            gateway.kill();

            third.installThisBuild();
            third.restart();
            muster.awaitSpreadLeaders();
            workload.write(100);
            workload.awaitProcessed();
            muster.awaitEqualStores();
            before.assertAllAreIn(KeptGroups.read(
                    muster.bootstrap(), words -> first.run(words).output()));
        }
    }

    private static List<Integer> levelsOf(MusterNode node) {
        node.awaitCoordinating(true);
        return node.admin().nodeStatus(NodeStatusRequest.getDefaultInstance()).getShardsList().stream()
                .map(ShardState::getFeatureLevel)
                .toList();
    }

    private static List<String> filesOf(MusterNode node) throws IOException {
        try (Stream<Path> files = Files.walk(node.dataDirectory())) {
            return files.filter(Files::isRegularFile)
                    .map(file -> file + " " + file.toFile().length() + " "
                            + file.toFile().lastModified())
                    .sorted()
                    .toList();
        }
    }
}
