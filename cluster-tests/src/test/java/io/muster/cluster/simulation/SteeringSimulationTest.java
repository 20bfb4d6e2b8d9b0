package io.muster.cluster.simulation;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many seeds of pauses, drains and seeks; see docs/testing.md. */
@Tag("full")
@Tag("virtual")
final class SteeringSimulationTest {
    private static final int SEEDS = 6;

    @TempDir
    private Path directory;

    @Test
    void constraintsHold_andOffsetsMoveOnlyAsAsked_whateverHappens() {
        Seeds.forEachCounted("steering", SEEDS, seed -> SteeringLife.live(seed, directory, Safeguard.all()));
    }
}
