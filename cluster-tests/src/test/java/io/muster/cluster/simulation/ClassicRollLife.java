package io.muster.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.simulation.broker.SimulatedTopics;
import io.muster.cluster.simulation.clients.ConsumerInstance;
import io.muster.cluster.simulation.clients.ConsumerInstance.Protocol;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.core.state.Group;
import io.muster.core.value.claim.Claim;
import io.muster.raft.apply.DrivenStateMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One life of a Streams application whose instances restart with either protocol while everything goes wrong. Once it is calm, it rolls
 * from the classic protocol to the streams protocol, which must harm no classic instance.
 */
final class ClassicRollLife {
    private static final String GROUP = "rolling";
    private static final long FAULTY_MILLIS = 100_000;
    private static final long CALM_MILLIS = 100_000;

    /** A classic session, a rebalance and the initial delays. */
    private static final long STEP_MILLIS = 35_000;

    private final VirtualTime time;
    private final SimulatedCluster cluster;
    private final List<ConsumerInstance> instances;

    private ClassicRollLife(long seed, Path directory) {
        this.time = new VirtualTime(seed);
        this.cluster = new SimulatedCluster(time, directory, List.of(GROUP), Safeguard.all());
        this.instances = Stream.of("a", "b", "c")
                .map(name -> new ConsumerInstance(GROUP, name, time.chance(30), cluster))
                .toList();
    }

    /** Lives one life; returns how often each situation was reached. */
    static Map<String, Integer> live(long seed, Path root) {
        Path directory = root.resolve("seed-" + seed);
        try {
            Files.createDirectories(directory);
            ClassicRollLife life = new ClassicRollLife(seed, directory);
            QuietThreads.run(life::run);
            return life.cluster.checks().migrations().seenOfStreams();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            DrivenStateMachine.wipe(directory);
        }
    }

    private void run() {
        for (ConsumerInstance instance : instances) {
            instance.runAs(Protocol.CLASSIC_STREAMS);
            instance.varyAmong(List.of(Protocol.CLASSIC_STREAMS, Protocol.STREAMS, Protocol.STREAMS));
        }
        new Faults(cluster);
        time.run(FAULTY_MILLIS);

        time.calmDown();
        instances.forEach(instance -> instance.runAs(Protocol.CLASSIC_STREAMS));
        time.run(CALM_MILLIS);
        assertClassicInstancesReadAll(3);

        cluster.checks().migrations().expectNoHarm();
        rollAndAbandon();
        roll();
    }

    private void rollAndAbandon() {
        step(0, Protocol.STREAMS);
        assertClassicInstancesReadAll(2);
        step(0, Protocol.CLASSIC_STREAMS);
        assertClassicInstancesReadAll(3);
    }

    private void roll() {
        step(0, Protocol.STREAMS);
        cluster.crash(cluster.leader().orElseThrow().node());
        step(2, Protocol.CLASSIC_STREAMS);
        step(1, Protocol.STREAMS);
        assertClassicInstancesReadAll(1);

        step(2, Protocol.STREAMS);
        Group group = cluster.leader().orElseThrow().group(GROUP);
        assertThat(group.typed().members().size()).isEqualTo(instances.size());
        assertThat(group.claim() instanceof Claim.Held held && cluster.broker().isStableAs(GROUP, held.identity()))
                .as("the brokers know the claim: %s", group.claim())
                .isTrue();
        assertEachPartitionHasOneReader(SimulatedTopics.LASTING.subList(0, 1));
    }

    private void step(int instance, Protocol protocol) {
        instances.get(instance).restartAs(protocol);
        time.run(STEP_MILLIS);
    }

    private void assertClassicInstancesReadAll(int count) {
        assertThat(cluster.leader().orElseThrow().group(GROUP).exists())
                .as("Muster has the group")
                .isFalse();
        assertThat(cluster.broker().model().describe(GROUP).members()).hasSize(count);
        assertEachPartitionHasOneReader(SimulatedTopics.LASTING);
    }

    private void assertEachPartitionHasOneReader(List<String> topics) {
        assertThat(instances.stream().flatMap(instance -> instance.reading().stream()))
                .containsExactlyInAnyOrderElementsOf(cluster.topics().partitionsOf(topics));
    }
}
