package io.muster.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many seeds, each one a life of a shard; see docs/testing.md. */
@Tag("virtual")
final class ShardSimulationTest {
    private static final int SEEDS = 13;
    private static final int ADVERTISED_SEEDS = 2;

    @TempDir
    private Path directory;

    @Test
    @Tag("full")
    void shard_losesNothing_andRecovers_whateverHappens() {
        Seeds.forEachCounted(
                "simulation",
                SEEDS,
                seed -> ShardLife.live(seed, directory, Safeguard.all()).seen());
    }

    @Test
    @Tag("full")
    void steppingAside_losesNothing_whateverHappens() {
        Seeds.forEachCounted(
                "stepping aside",
                ADVERTISED_SEEDS,
                seed -> Map.of(
                        "times a gateway stepped aside",
                        ShardLife.live(seed, directory, Safeguard.all(), Deployment.ADVERTISED)
                                .stepsAside()));
    }

    @Test
    @Tag("full")
    void life_isRepeatedByItsSeed() {
        assertThat(ShardLife.live(1, directory, Safeguard.all()).seen())
                .isEqualTo(ShardLife.live(1, directory, Safeguard.all()).seen());
    }
}
