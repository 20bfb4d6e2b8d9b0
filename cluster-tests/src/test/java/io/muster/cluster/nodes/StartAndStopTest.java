package io.muster.cluster.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.codec.StoredRecords;
import io.muster.core.message.FeatureLevel;
import io.muster.storage.RocksShardStore;
import io.muster.storage.StoreBatch;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node's process tells its operator and its service manager. No broker answers it. */
@Tag("full")
class StartAndStopTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Test
    void nodeWithoutUpstream_saysSoOnce_isNotReady_stopsWithZero_andRefusesNewerData(@TempDir Path directory)
            throws IOException {
        List<Integer> ports = TestPorts.find(3);
        MusterLayout.Place place =
                new MusterLayout.Place("node1", NodeHost.LOCAL, ports.get(0), ports.get(1), ports.get(2), directory);
        MusterLayout layout =
                new MusterLayout(List.of(place), "127.0.0.1:1", "", IntUnaryOperator.identity(), "all", 1, false);
        try (MusterNode node = new MusterNode(layout, place)) {
            // When
            node.restart();
            await().atMost(LIMIT)
                    .untilAsserted(
                            () -> assertThat(node.run("doctor").output()).contains("upstream cannot be reached"));

            // Then
            assertThat(node.run("doctor").exit()).isEqualTo(3);
            assertThat(node.said().lines())
                    .filteredOn(line -> line.contains("127.0.0.1:1 "))
                    .hasSize(1);
            assertThat(node.said())
                    .containsOnlyOnce("upstream cannot be reached")
                    .doesNotContain("Muster is ready", "\tat ");

            // When
            node.stop();

            // Then
            assertThat(node.awaitExit(LIMIT)).isZero();
            assertThat(place.data().resolve("muster.pid")).doesNotExist();

            // When
            raiseBeyondThisVersion(place.data());
            node.launch();

            // Then
            assertThat(node.awaitExit(LIMIT)).isEqualTo(1);
            assertThat(node.said().lines().filter(line -> !line.contains(" INFO ")))
                    .containsExactly(
                            "muster: the cluster is at feature level %d, and this version reads none above %d. A raised level rules out a downgrade: start the newer version again"
                                    .formatted(FeatureLevel.SUPPORTED + 1, FeatureLevel.SUPPORTED));
        }
    }

    /** Leaves the store as the next release would. */
    private static void raiseBeyondThisVersion(Path data) throws IOException {
        try (Stream<Path> stores = Files.list(data.resolve("stores"));
                RocksShardStore store = RocksShardStore.open(stores.findFirst().orElseThrow())) {
            StoreBatch raise = new StoreBatch();
            StoredRecords.setFeatureLevel(raise, FeatureLevel.SUPPORTED + 1);
            store.apply(raise, store.appliedIndex());
            store.checkpoint(data.resolveSibling("flushed"));
        }
    }
}
