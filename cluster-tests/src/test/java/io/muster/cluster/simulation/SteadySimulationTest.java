package io.muster.cluster.simulation;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link SafeguardSimulationTest} shows which rule each story needs. */
final class SteadySimulationTest {
    @TempDir
    private Path directory;

    @Test
    void steadyMember_needsOnlyItsGateway() {
        Seeds.forEach(
                1,
                seed -> SteadyLife.live(seed, directory, Safeguard.all(), life -> {
                    life.rebalance();
                    life.killLeader();
                    life.loseQuorum(true);
                    life.loseQuorum(false);
                    life.loseRecalls();
                    life.loseAllLeaseFrames();
                    life.rebalanceUnderNewLeader();
                    life.expire();
                    life.removeUnderNewLeader();
                    life.withdrawRead();
                }));
    }
}
