package io.muster.cluster.simulation;

import io.muster.cluster.simulation.clients.Neighbour;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A neighbour cannot hurt a healthy group, the bystander. The shard's thread has a limited {@code ShardSpeed}, at which 150 groups stand
 * for 10,000.
 */
@Tag("virtual")
final class OverloadSimulationTest {

    @TempDir
    private Path directory;

    /** One life for all, because starting the crowd is most of a life's cost. The joins come last, since their groups stay. */
    @Test
    @Tag("full")
    void overload_costsNoSessionAndSparesTheBystander() {
        live(life -> {
            life.burst();
            life.killLeader(1);
            life.killLeader(2);
            life.loop(Neighbour.COMMITS, 15_000);
            life.loop(Neighbour.DESCRIBES, 15_000);
            life.loop(Neighbour.JOINS, 50_000); // longer than a session
        });
    }

    @Test
    @Tag("full")
    void tenTimesTheCapacity_keepsTheRateOfWork() {
        live(OverloadLife::exceedCapacity);
    }

    private void live(Consumer<OverloadLife> story) {
        Seeds.forEach(1, seed -> OverloadLife.live(seed, directory, Safeguard.all(), story));
    }
}
