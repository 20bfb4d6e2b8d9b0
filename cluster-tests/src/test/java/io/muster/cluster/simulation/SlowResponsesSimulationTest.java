package io.muster.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.simulation.clients.TimedConsumer;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.gateway.message.ClientSoftware;
import io.muster.raft.apply.DrivenStateMachine;
import io.muster.testing.ManySeeds;
import io.muster.testing.SeedCounts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A member joins over a slow network, at the default settings. A delay below the configured interval costs it nothing on Kafka. */
@ManySeeds
final class SlowResponsesSimulationTest {
    private static final String GROUP = "slow";
    private static final int SEEDS = SeedCounts.of(2);
    private static final long COMMIT_MILLIS = 5_000;
    private static final long SLOW_MILLIS = 40_000;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource(names = {"LIBRDKAFKA", "JAVA"})
    void newcomer_getsItsPartitions_andNeitherTimesOutNorSpins(ClientSoftware software) {
        Seeds.forEach(SEEDS, seed -> {
            Path own = directory.resolve("seed-" + seed);
            try {
                QuietThreads.run(() -> live(new VirtualTime(seed), own, software));
            } finally {
                DrivenStateMachine.wipe(own);
            }
        });
    }

    private static void live(VirtualTime time, Path directory, ClientSoftware software) {
        // Given
        time.calmDown();
        SimulatedCluster cluster =
                new SimulatedCluster(time, directory, List.of(GROUP), Safeguard.all(), Deployment.DEFAULTS);
        time.run(3_000);
        List<TimedConsumer> members = new ArrayList<>();
        start(members, cluster, software);
        time.run(6_000 + time.pick(5_000));
        int partitions = members.get(0).partitions();

        // When the group changes twice
        TimedConsumer slow = start(members, cluster, software);
        slow.delayResponses(1_100 + time.pick(800));
        time.run(1_000 + time.pick(3_000));
        start(members, cluster, software);
        time.run(SLOW_MILLIS);

        // Then
        assertThat(slow.partitions()).isPositive();
        assertThat(members.stream().mapToInt(TimedConsumer::partitions).sum()).isEqualTo(partitions);
        assertThat(members).noneMatch(TimedConsumer::hasLostSession);
        assertThat(slow.unansweredHeartbeats()).isZero();
        assertThat(slow.overdueMillis()).isLessThan(SLOW_MILLIS / 8);
    }

    private static TimedConsumer start(List<TimedConsumer> members, SimulatedCluster cluster, ClientSoftware software) {
        TimedConsumer member = new TimedConsumer(GROUP, "m" + members.size(), COMMIT_MILLIS, cluster);
        member.runAs(software);
        member.start();
        members.add(member);
        return member;
    }
}
