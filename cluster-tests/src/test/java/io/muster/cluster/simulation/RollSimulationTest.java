package io.muster.cluster.simulation;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many seeds, each one a life of a Streams application that changes its topology; see docs/testing.md. */
@Tag("full")
@Tag("virtual")
final class RollSimulationTest {
    private static final int SEEDS = 10;

    @TempDir
    private Path directory;

    @Test
    void roll_sharesNoPartition_andLosesNoOffset_whateverHappens() {
        Seeds.forEachCounted("simulation of rolls", SEEDS, seed -> RollLife.live(seed, directory));
    }
}
