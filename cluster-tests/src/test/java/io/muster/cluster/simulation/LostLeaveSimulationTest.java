package io.muster.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.simulation.clients.TimedConsumer;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.raft.apply.DrivenStateMachine;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member leaves while its shard's leader hangs, at the default settings. */
final class LostLeaveSimulationTest {
    private static final String GROUP = "left";
    private static final int SEEDS = 1;
    private static final long COMMIT_MILLIS = 5_000;

    /** An election and a heartbeat interval, but less than the shortest session. */
    private static final long HAND_OVER_MILLIS = 9_500;

    @TempDir
    private Path directory;

    @Test
    void successor_waitsOnlyForTheNextLeader() {
        Seeds.forEach(SEEDS, seed -> {
            Path own = directory.resolve("seed-" + seed);
            try {
                QuietThreads.run(() -> live(new VirtualTime(seed), own));
            } finally {
                DrivenStateMachine.wipe(own);
            }
        });
    }

    private static void live(VirtualTime time, Path directory) {
        // Given
        time.calmDown();
        SimulatedCluster cluster =
                new SimulatedCluster(time, directory, List.of(GROUP), Safeguard.all(), Deployment.DEFAULTS);
        time.run(3_000);
        TimedConsumer leaver = new TimedConsumer(GROUP, "leaver", COMMIT_MILLIS, cluster);
        TimedConsumer successor = new TimedConsumer(GROUP, "successor", COMMIT_MILLIS, cluster);
        leaver.start();
        successor.start();
        time.run(20_000 + time.pick(5_000));
        assertThat(leaver.partitions()).isPositive();
        int partitions = leaver.partitions() + successor.partitions();

        // When
        cluster.leader().orElseThrow().node().stop(20_000);
        leaver.leave();
        time.run(HAND_OVER_MILLIS);

        // Then
        assertThat(successor.partitions()).isEqualTo(partitions);
    }
}
