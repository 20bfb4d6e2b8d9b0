package io.muster.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.simulation.broker.SimulatedTopics;
import io.muster.cluster.simulation.checks.Checks;
import io.muster.cluster.simulation.checks.MigrationChecks;
import io.muster.cluster.simulation.clients.ConsumerInstance;
import io.muster.cluster.simulation.clients.ConsumerInstance.Protocol;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.core.message.GroupCommand;
import io.muster.core.state.Group;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.claim.Claim;
import io.muster.core.value.classic.Migration;
import io.muster.raft.apply.DrivenStateMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One life of a shard whose groups change their protocol again and again while everything goes wrong. Once it is calm, each group must
 * be at rest in one world. It then changes the world again, which must harm nobody.
 */
final class MigrationLife {
    private static final long FAULTY_MILLIS = 120_000;
    private static final long CALM_MILLIS = 100_000;

    /** Some heartbeats and the broker's initial delay. */
    private static final long MIGRATION_MILLIS = 25_000;

    private static final List<String> GROUPS = List.of("mixed-0", "mixed-1");

    /** @param visitor the instance that never speaks the classic protocol */
    private record Application(String groupId, List<ConsumerInstance> residents, ConsumerInstance visitor) {}

    private final VirtualTime time;
    private final SimulatedCluster cluster;
    private final List<Application> applications;

    private final boolean adopts;
    private final Protocol classic;

    private MigrationLife(long seed, Path directory, Set<Safeguard> safeguards, boolean adopts) {
        this.adopts = adopts;
        this.classic = adopts ? Protocol.CLASSIC_RANGE : Protocol.CLASSIC;
        this.time = new VirtualTime(seed);
        this.cluster = new SimulatedCluster(time, directory, GROUPS, safeguards);
        this.applications = GROUPS.stream().map(this::start).toList();
    }

    /** Lives one life; returns how often each situation was reached. */
    static Map<String, Integer> live(long seed, Path root, Set<Safeguard> safeguards) {
        return live(seed, root, safeguards, false);
    }

    /** @param adopts whether the group config moves the groups too, and alone once it is calm */
    static Map<String, Integer> live(long seed, Path root, Set<Safeguard> safeguards, boolean adopts) {
        Path directory = root.resolve("seed-" + seed);
        try {
            Files.createDirectories(directory);
            MigrationLife life = new MigrationLife(seed, directory, safeguards, adopts);
            QuietThreads.run(life::run);
            Map<String, Integer> seen = life.cluster.checks().steady().seen("classic");
            seen.putAll(life.cluster.checks().migrations().seen());
            if (adopts) {
                seen.remove(Checks.label(MigrationChecks.Reached.UPGRADES_OF_A_REBALANCING_GROUP));
            }
            return seen;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            DrivenStateMachine.wipe(directory);
        }
    }

    private Application start(String groupId) {
        List<ConsumerInstance> residents = List.of(
                new ConsumerInstance(groupId, "a", false, cluster),
                new ConsumerInstance(groupId, "b", time.chance(30), cluster),
                new ConsumerInstance(groupId, "s", true, cluster));
        residents.forEach(instance -> instance.runAs(classic));
        residents.get(1).varyAmong(List.of(classic, classic, Protocol.NONE));
        residents.get(2).varyAmong(List.of(classic, classic, classic, Protocol.CONSUMER));
        ConsumerInstance visitor = new ConsumerInstance(groupId, "v", false, cluster);
        if (adopts) {
            varyAdoption(groupId);
        }
        if (!adopts || groupId.equals(GROUPS.get(1))) {
            visitor.varyAmong(List.of(Protocol.CONSUMER, Protocol.NONE));
        }
        return new Application(groupId, residents, visitor);
    }

    private void run() {
        new SimulatedOperator(cluster, GROUPS.get(1), List.of());
        release(GROUPS.get(1));
        new Faults(cluster);
        new MigrationFaults(cluster);
        time.run(FAULTY_MILLIS);

        time.calmDown();
        applications.forEach(application -> application.residents().forEach(one -> one.runAs(classic)));
        if (adopts) {
            time.run(MIGRATION_MILLIS); // until a leader can take the config
        }
        boolean inMuster = time.pick(2) == 0;
        settle(inMuster, CALM_MILLIS);

        cluster.checks().migrations().expectNoHarm();
        migrateDuringARestart(!inMuster);
        migrateDuringARestart(inMuster);
        if (inMuster && adopts) {
            restartAll();
        } else if (inMuster) {
            restartVisitors();
        }
        awaitEqualIndexes();
        cluster.settled();
    }

    /** The history of a group that has gone back to the brokers may be forgotten just now. */
    private void awaitEqualIndexes() {
        for (int tries = 0; tries < 100 && appliedIndexes().size() > 1; tries++) {
            time.run(10);
        }
    }

    private Set<Long> appliedIndexes() {
        return cluster.nodes().stream()
                .map(node -> node.process().orElseThrow().appliedIndex())
                .collect(Collectors.toSet());
    }

    /** The only member of the consumer protocol comes back during the downgrade that its leave has begun, or soon after it. */
    private void restartVisitors() {
        applications.forEach(application -> application.visitor().runAs(Protocol.NONE));
        time.run(time.pick(3_000));
        settle(true, MIGRATION_MILLIS);
    }

    /** A full stop, which may outlast the claim. */
    private void restartAll() {
        applications.forEach(application -> application.residents().forEach(one -> one.runAs(Protocol.NONE)));
        time.run(15_000 + time.pick(60_000));
        applications.forEach(application -> application.residents().forEach(one -> one.runAs(classic)));
        check(true, MIGRATION_MILLIS);
    }

    private void varyAdoption(String groupId) {
        time.after(time.pick(20_000), () -> {
            if (!time.isCalm()) {
                adopt(groupId, time.pick(3) > 0);
                varyAdoption(groupId);
            }
        });
    }

    private void adopt(String groupId, boolean enabled) {
        cluster.submit(new GroupCommand.AlterConfigs(
                groupId,
                new TreeMap<>(
                        Map.of(GroupConfigs.CONSUMER_ADOPT_CLASSIC, enabled ? Optional.of("true") : Optional.empty())),
                false));
    }

    private void release(String groupId) {
        time.after(2_000 + time.pick(20_000), () -> {
            if (!time.isCalm()) {
                cluster.submit(new GroupCommand.Release(groupId));
                release(groupId);
            }
        });
    }

    /** One instance restarts meanwhile, so that the group may be rebalancing when it is upgraded. */
    private void migrateDuringARestart(boolean inMuster) {
        for (Application application : applications) {
            if (inMuster) {
                time.after(
                        time.pick(1_500), () -> application.residents().get(0).restartAs(classic));
            }
        }
        settle(inMuster, MIGRATION_MILLIS);
    }

    private void settle(boolean inMuster, long millis) {
        applications.forEach(
                application -> application.visitor().runAs(inMuster && !adopts ? Protocol.CONSUMER : Protocol.NONE));
        if (adopts) {
            GROUPS.forEach(groupId -> adopt(groupId, inMuster));
        }
        check(inMuster, millis);
    }

    private void check(boolean inMuster, long millis) {
        time.run(millis);
        for (Application application : applications) {
            Group group = cluster.leader().orElseThrow().group(application.groupId());
            if (inMuster) {
                isMusters(group, application.residents().size() + (adopts ? 0 : 1));
            } else {
                isTheBrokers(group, application.residents().size());
            }
            assertThat(Stream.concat(application.residents().stream(), Stream.of(application.visitor()))
                            .flatMap(instance -> instance.reading().stream()))
                    .as("what the clients of group %s read", group.id())
                    .containsExactlyInAnyOrderElementsOf(cluster.topics().partitionsOf(SimulatedTopics.LASTING));
        }
    }

    private void isMusters(Group group, int members) {
        assertThat(group.typed().migration().stage())
                .as("the stage of group %s", group.id())
                .isEqualTo(Migration.Stage.NONE);
        cluster.checks().groups().restored(group, members, cluster.topics().partitionsOf(SimulatedTopics.LASTING));
        assertThat(group.claim() instanceof Claim.Held held && cluster.broker().isStableAs(group.id(), held.identity()))
                .as("the brokers know the claim of group %s: %s", group.id(), group.claim())
                .isTrue();
    }

    private void isTheBrokers(Group group, int members) {
        assertThat(group.exists())
                .as("Muster still has group %s: %s", group.id(), group.typed())
                .isFalse();
        assertThat(cluster.broker().model().describe(group.id()).members())
                .as("the brokers' members of group %s", group.id())
                .hasSize(members);
    }
}
