package io.muster.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many seeds, each one a life of groups that are upgraded and downgraded; see docs/testing.md. */
@Tag("full")
@Tag("virtual")
final class MigrationSimulationTest {
    private static final int SEEDS = 9;

    @TempDir
    private Path directory;

    @Test
    void group_isInOneWorld_andLosesNoOffset_whereverItsMigrationIsInterrupted() {
        Seeds.forEachCounted(
                "simulation of migrations", SEEDS, seed -> MigrationLife.live(seed, directory, Safeguard.all()));
    }

    @Test
    void adoptedGroup_isInOneWorld_andLosesNoOffset_throughFaultsAndAFullStop() {
        Seeds.forEachCounted(
                "simulation of adoptions", SEEDS, seed -> MigrationLife.live(seed, directory, Safeguard.all(), true));
    }

    @Test
    void streamsApplication_thatRollsFromTheClassicProtocol_losesNoOffset_andHarmsNoClassicInstance() {
        Seeds.forEachCounted(
                "simulation of rolls from the classic protocol", 3, seed -> ClassicRollLife.live(seed, directory));
    }

    @Test
    void life_isRepeatedByItsSeed() {
        assertThat(MigrationLife.live(1, directory, Safeguard.all()))
                .isEqualTo(MigrationLife.live(1, directory, Safeguard.all()));
    }
}
