package io.muster.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.simulation.checks.Checks;
import io.muster.cluster.simulation.checks.CommandChecks;
import io.muster.cluster.simulation.checks.GroupChecks;
import io.muster.cluster.simulation.clients.StreamsClient;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.StreamsCommand;
import io.muster.core.state.Group;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupMember;
import io.muster.core.value.GroupState;
import io.muster.core.value.topology.TopologyVersion;
import io.muster.core.versions.TopologyOverview;
import io.muster.raft.apply.DrivenStateMachine;
import io.muster.testing.RandomReleases;
import io.muster.testing.RandomReleases.Release;
import io.muster.testing.RollChecks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One life of a shard whose Streams application rolls from one random version to another while everything goes wrong. Once it is calm,
 * the versions that run must share the work. The roll is then finished.
 */
final class RollLife {
    private static final long FAULTY_MILLIS = 90_000;
    private static final long CALM_MILLIS = 100_000;

    /** Longer than a session, an approval and some heartbeats. */
    private static final long STEP_MILLIS = 30_000;

    private static final String GROUP = "rolling";

    /** What must happen in a run. */
    private enum Reached {
        CRASHES,
        STATIC_MEMBERS_BACK_WITH_ANOTHER_RELEASE,
        APPROVALS,
        ROLLBACKS,
        RESTS_WITH_SEVERAL_RELEASES,
        RESTS_WITH_AN_UNREAD_TOPIC
    }

    private final VirtualTime time;
    private final SimulatedCluster cluster;
    private final List<Release> releases;
    private final List<Instance> instances;
    private final Map<Reached, Integer> reached = new EnumMap<>(Reached.class);
    private final boolean exactlyOnce;
    private Release wanted;

    private RollLife(long seed, Path directory) {
        time = new VirtualTime(seed);
        cluster = new SimulatedCluster(time, directory, List.of(GROUP), Safeguard.all());
        cluster.topics().add(RandomReleases.partitionCounts());
        releases = RandomReleases.draw(2 + time.pick(2), time::pick);
        exactlyOnce = time.chance(50);
        wanted = releases.get(0);
        instances = IntStream.range(0, 3 + time.pick(2)).mapToObj(Instance::new).toList();
    }

    /** Lives one life; returns how often each situation was reached. */
    static Map<String, Integer> live(long seed, Path root) {
        Path directory = root.resolve("seed-" + seed);
        try {
            Files.createDirectories(directory);
            RollLife life = new RollLife(seed, directory);
            QuietThreads.run(life::run);
            Map<String, Integer> seen = new TreeMap<>();
            Stream.of(Reached.values())
                    .forEach(what -> seen.put(Checks.label(what), life.reached.getOrDefault(what, 0)));
            seen.put("offsets stored", life.cluster.checks().seen().get("offsets stored"));
            CommandChecks commands = life.cluster.commandChecks();
            seen.put("counts for a join", commands.arrivals(StreamsCommand.UnreadRecordsCounted.class));
            seen.put("counts of abandoned topics", commands.arrivals(StreamsCommand.AbandonedTopicsCounted.class));
            return seen;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            DrivenStateMachine.wipe(directory);
        }
    }

    private void run() {
        new Faults(cluster);
        new SimulatedOperator(cluster, GROUP, List.of());
        configure();
        deploy();
        approve();
        time.run(FAULTY_MILLIS);
        time.calmDown();
        time.run(CALM_MILLIS);
        checkAtRest();
        for (Instance instance : instances) {
            if (!instance.release.equals(wanted)) {
                instance.restart();
                time.run(STEP_MILLIS);
                checkAtRest();
            }
        }
        cluster.settled();
    }

    private void configure() {
        if (!time.isCalm()) {
            TreeMap<String, Optional<String>> configs = new TreeMap<>();
            configs.put(GroupConfigs.STREAMS_NUM_STANDBY_REPLICAS, Optional.of(String.valueOf(time.pick(2))));
            configs.put(
                    GroupConfigs.STREAMS_ASSIGNOR_NAME, Optional.of(time.chance(50) ? "sticky" : "highly_available"));
            cluster.submit(new GroupCommand.AlterConfigs(GROUP, configs, false));
            time.after(5_000 + time.pick(40_000), this::configure);
        }
    }

    /** Mostly one instance at a time; now and then all at once, or another version before the last is through. */
    private void deploy() {
        time.after(3_000 + time.pick(10_000), () -> {
            if (time.isCalm()) {
                return;
            }
            if (time.chance(15) || instances.stream().allMatch(instance -> instance.release.equals(wanted))) {
                wanted =
                        releases.get((releases.indexOf(wanted) + 1 + time.pick(releases.size() - 1)) % releases.size());
            }
            if (time.chance(8)) {
                instances.forEach(Instance::restart);
            } else {
                instances.get(time.pick(instances.size())).restart();
            }
            if (time.chance(10)) {
                count(Reached.ROLLBACKS);
                cluster.submit(new OperatorCommand.RollBackTopology(GROUP, OptionalInt.empty()));
            }
            deploy();
        });
    }

    /** The operator approves whatever can be refused. */
    private void approve() {
        cluster.leader()
                .filter(leader -> !leader.isInstalling())
                .flatMap(leader -> TopologyOverview.of(leader.group(GROUP), cluster.config()))
                .ifPresent(overview -> overview.versions().stream()
                        .filter(entry -> !overview.isApproved(entry))
                        .filter(entry -> entry.version().state() != TopologyVersion.State.OLD
                                || entry.memberIds().isEmpty())
                        .map(TopologyOverview.Entry::version)
                        .filter(version -> version.state() != TopologyVersion.State.CURRENT)
                        .forEach(version -> {
                            count(Reached.APPROVALS);
                            cluster.submit(new OperatorCommand.ApproveTopology(GROUP, version.number()));
                        }));
        time.after(1_000 + time.pick(5_000), this::approve);
    }

    private void checkAtRest() {
        Group group = cluster.leader()
                .orElseThrow(() -> new AssertionError("nobody leads"))
                .group(GROUP);
        assertThat(group.typed().members().all().stream().map(GroupMember::id))
                .as("the members at rest")
                .containsExactlyInAnyOrderElementsOf(
                        instances.stream().map(Instance::memberId).toList());
        assertThat(group.typed().state()).isEqualTo(GroupState.STABLE);
        List<RollChecks.Runner> runners = instances.stream()
                .map(instance -> GroupChecks.runner(instance.release, instance.client.tasks()))
                .toList();
        RollChecks.noneIsShared(runners);
        if (!RollChecks.allIsRead(runners).isEmpty()) {
            count(Reached.RESTS_WITH_AN_UNREAD_TOPIC);
        }
        if (runners.stream().map(RollChecks.Runner::release).distinct().count() > 1) {
            count(Reached.RESTS_WITH_SEVERAL_RELEASES);
        }
    }

    private void count(Reached situation) {
        reached.merge(situation, 1, Integer::sum);
    }

    /** A process that keeps its process id from one start to the next, and its instance id if it has one. */
    private final class Instance {
        private final String name;
        private final boolean isStatic = time.chance(40);
        private int starts;
        private Release release = wanted;
        private StreamsClient client;

        Instance(int number) {
            name = "instance-" + number;
            client = start();
        }

        String memberId() {
            return name + "-" + starts;
        }

        void restart() {
            if (time.chance(30)) {
                count(Reached.CRASHES);
                client.crash();
            } else {
                client.stop();
            }
            if (isStatic && !release.equals(wanted)) {
                count(Reached.STATIC_MEMBERS_BACK_WITH_ANOTHER_RELEASE);
            }
            starts++;
            release = wanted;
            client = start();
        }

        private StreamsClient start() {
            cluster.topics().onStart(memberId(), release);
            return new StreamsClient(
                    GROUP, new StreamsClient.Identity(memberId(), name, isStatic ? name : null), exactlyOnce, cluster);
        }
    }
}
