package io.muster.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.simulation.broker.SimulatedTopics;
import io.muster.cluster.simulation.checks.ProgressChecks;
import io.muster.cluster.simulation.clients.ConsumerClient;
import io.muster.cluster.simulation.clients.StreamsClient;
import io.muster.cluster.simulation.machine.Links;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.gateway.serving.Shortfall;
import io.muster.raft.apply.DrivenStateMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One life at the default timeouts, in which one fault lasts for two sessions and nothing else goes wrong. */
final class ProgressLife {
    private static final long START_MILLIS = 3_000;
    private static final long HEALTHY_MILLIS = 12_000;
    private static final long FAULT_MILLIS = 90_000;
    private static final long HEALED_MILLIS = 30_000;
    private static final long COMMIT_MILLIS = 2_000;

    /** Each broker coordinates one group of each type, so each gateway serves one. */
    private static final List<String> RUNNING =
            List.of("consumers-0", "consumers-1", "consumers-2", "streams-0", "streams-1", "streams-2");

    /** These get a member during the fault, which needs the log and the claims. The last one is new. */
    private static final List<String> JOINED = List.of("consumers-0", "consumers-1", "streams-2", "consumers-3");

    private final VirtualTime time;
    private final SimulatedCluster cluster;
    private final ProgressChecks progress;

    private ProgressLife(long seed, Path directory, Set<Safeguard> safeguards, long boundMillis) {
        this.time = new VirtualTime(seed);
        time.calmDown();
        List<String> groupIds =
                Stream.concat(RUNNING.stream(), JOINED.stream()).distinct().toList();
        this.cluster = new SimulatedCluster(time, directory, groupIds, safeguards, Deployment.DEFAULTS);
        this.progress = new ProgressChecks(cluster, boundMillis);
    }

    /** Consecutive seeds go through the fault's variants. Returns the longest that a member committed nothing, in milliseconds. */
    static long live(LastingFault fault, long seed, Path root, Set<Safeguard> safeguards) {
        Path directory = root.resolve("seed-" + seed);
        try {
            Files.createDirectories(directory);
            ProgressLife life = new ProgressLife(seed, directory, safeguards, fault.boundMillis());
            QuietThreads.run(() -> life.run(fault, Math.floorMod(seed - 1, fault.variants())));
            return life.progress.longestStallMillis();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            DrivenStateMachine.wipe(directory);
        }
    }

    private void run(LastingFault fault, int variant) {
        time.run(START_MILLIS);
        RUNNING.forEach(groupId -> join(groupId, groupId + "-first"));
        commitNowAndThen();
        time.run(HEALTHY_MILLIS + time.pick(2_000));
        assertThat(cluster.checks().stepsAside())
                .as("times a gateway stepped aside without a fault")
                .isZero();

        fault.strike(cluster, variant);
        JOINED.forEach(groupId -> join(groupId, groupId + "-new"));
        if (fault == LastingFault.GATEWAY_FROM_CLIENTS) {
            runWithAWarningOnly();
        } else {
            time.run(FAULT_MILLIS);
        }
        assertThat(shortfalls())
                .as("at most one gateway is aside")
                .filteredOn(Shortfall.NONE::equals)
                .hasSizeGreaterThan(1);

        LastingFault.heal(cluster);
        time.run(HEALED_MILLIS);
        assertThat(shortfalls()).as("all gateways serve again").containsOnly(Shortfall.NONE);
        assertThat(cluster.gateways()).noneMatch(gateway -> gateway.serving().warnsOfSilentClients());
        cluster.settled();
    }

    /** The clients' one address moves nobody, so the groups that are coordinated behind the cut stall. All others go on. */
    private void runWithAWarningOnly() {
        Predicate<String> isCut = host -> !cluster.links().worksBothWays(host, Links.CLIENTS);
        Stream.concat(RUNNING.stream(), JOINED.stream())
                .filter(groupId -> isCut.test(cluster.gateways()
                        .get(0)
                        .advertisedHost(cluster.broker().coordinatorOf(groupId))))
                .forEach(progress::excuse);
        time.run(FAULT_MILLIS);
        assertThat(cluster.checks().stepsAside())
                .as("times a gateway stepped aside for one address")
                .isZero();
        assertThat(cluster.gateways())
                .as("only the gateway that is cut off warns")
                .allMatch(gateway -> gateway.serving().warnsOfSilentClients() == isCut.test(gateway.host()));
    }

    private List<Shortfall> shortfalls() {
        return cluster.gateways().stream()
                .map(gateway -> gateway.serving().shortfall())
                .toList();
    }

    private void join(String groupId, String memberId) {
        if (groupId.startsWith("streams")) {
            new StreamsClient(groupId, memberId, true, cluster);
        } else {
            new ConsumerClient(groupId, memberId, null, cluster, SimulatedTopics.LASTING.subList(0, 1));
        }
        progress.watch(groupId, memberId);
    }

    private void commitNowAndThen() {
        cluster.prompts().promptAll();
        time.after(COMMIT_MILLIS, this::commitNowAndThen);
    }
}
