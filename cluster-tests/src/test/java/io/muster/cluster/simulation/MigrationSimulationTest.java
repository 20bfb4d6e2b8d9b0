package io.muster.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many seeds, each one a life of groups that are upgraded and downgraded; see docs/testing.md. */
final class MigrationSimulationTest {
    private static final int SEEDS = 20;

    @TempDir
    private Path directory;

    @Test
    void group_isInOneWorld_andLosesNoOffset_whereverItsMigrationIsInterrupted() {
        Map<String, Integer> seen = new TreeMap<>();
        Seeds.forEach(
                SEEDS,
                seed -> MigrationLife.live(seed, directory, Safeguard.all())
                        .forEach((what, count) -> seen.merge(what, count, Integer::sum)));
        System.out.println("simulation of migrations: " + seen);
        seen.forEach((what, count) -> assertThat(count).as(what).isPositive());
    }
}
