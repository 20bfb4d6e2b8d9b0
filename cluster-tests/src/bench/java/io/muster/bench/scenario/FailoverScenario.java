package io.muster.bench.scenario;

import io.muster.bench.load.GroupLoad;
import io.muster.bench.load.LoadGroup;
import io.muster.bench.load.LoadMember;
import io.muster.bench.load.LoadTopic;
import io.muster.bench.load.MemberCodec;
import io.muster.bench.report.Figure;
import io.muster.bench.report.Reading;
import io.muster.bench.report.ResultTable;
import io.muster.bench.servers.Contender;
import io.muster.bench.servers.MeasuredKafka;
import io.muster.bench.servers.MeasuredMuster;
import io.muster.bench.servers.Testbed;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.DoubleStream;

/** How long members go without an answer when their coordinator's process ends. */
final class FailoverScenario implements BenchmarkScenario {
    private static final int GROUPS = 100;
    private static final int MEMBERS = 3;
    private static final int PARTITIONS = 6;
    private static final Duration INTERVAL = Duration.ofMillis(100);

    /** For restarted servers to finish their start. */
    private static final Duration SETTLE_LIMIT = Duration.ofSeconds(3);

    /** Members are watched for so long after the process has ended, lest an answer that was on its way counts as the recovery. */
    private static final Duration AFTERMATH = Duration.ofSeconds(1);

    /** The other groups of a large shard send their heartbeats at the default interval. */
    private static final Duration CROWD_INTERVAL = Duration.ofSeconds(5);

    private static final int CROWD_CONNECTIONS = 96;

    @Override
    public String name() {
        return "failover";
    }

    @Override
    public String title() {
        return "The coordinator's process ends";
    }

    @Override
    public ResultTable measure(ScenarioRun run) throws Exception {
        int rounds = run.effort().failovers();
        int manyGroups = run.effort().manyGroups();
        ResultTable table = new ResultTable(
                ("%d groups of %d consumers send a heartbeat every %d ms. The figure is the longest gap between two "
                                + "answers to a member that loses its coordinator. In the last rows, other groups of one consumer "
                                + "fill the shard, and send a heartbeat every %d s. Rounds: %d.")
                        .formatted(GROUPS, MEMBERS, INTERVAL.toMillis(), CROWD_INTERVAL.toSeconds(), rounds),
                Figure.of("median member, ms", Contender.THREE_BROKERS),
                Figure.of("worst member, ms"),
                Figure.of("fenced"));
        Testbed testbed = run.testbed();
        LoadTopic onThree = testbed.threeBrokers().createTopic(PARTITIONS);
        LoadTopic onOne = testbed.oneBroker().createTopic(PARTITIONS);
        for (boolean orderly : List.of(false, true)) {
            run.interleave(
                    table,
                    orderly ? "SIGTERM" : "kill -9",
                    rounds,
                    List.of(() -> endBroker(testbed, onThree, orderly), () -> endLeader(testbed, onOne, orderly)));
        }
        testbed.muster().recover();
        GroupLoad crowd = new GroupLoad(MemberCodec.CONSUMER, onOne, CROWD_INTERVAL);
        try {
            crowd.addGroups(testbed.muster().atFollower().bootstrap(), manyGroups - GROUPS, 1, CROWD_CONNECTIONS);
            crowd.start();
            crowd.commitOnce();
            run.interleave(
                    table,
                    "kill -9, " + ResultTable.format(manyGroups) + " groups",
                    rounds,
                    List.of(() -> killLeaderOf(crowd, testbed, onOne)));
        } finally {
            crowd.abandon();
        }
        return table;
    }

    /** The crowd has a thread of its own meanwhile. */
    private static List<Reading> killLeaderOf(GroupLoad crowd, Testbed testbed, LoadTopic topic)
            throws InterruptedException {
        AtomicBoolean over = new AtomicBoolean();
        CompletableFuture<Void> heartbeats = CompletableFuture.runAsync(
                () -> crowd.await("the end of the round", over::get), task -> new Thread(task, "crowd").start());
        try {
            return endLeader(testbed, topic, false);
        } finally {
            over.set(true);
            heartbeats.join();
        }
    }

    private static List<Reading> endBroker(Testbed testbed, LoadTopic topic, boolean orderly)
            throws InterruptedException {
        MeasuredKafka kafka = testbed.threeBrokers();
        kafka.recover();
        testbed.settle(SETTLE_LIMIT);
        try (GroupLoad load = new GroupLoad(MemberCodec.CONSUMER, topic, INTERVAL)) {
            List<LoadGroup> groups = addGroups(load, kafka.contender(), GROUPS);
            load.start();
            load.commitOnce();
            int victim = groups.get(0).coordinator().id();
            List<LoadGroup> affected = groups.stream()
                    .filter(group -> group.coordinator().id() == victim)
                    .toList();
            watch(load, kafka.brokerEnd(victim, orderly));
            return List.of(gaps(Contender.THREE_BROKERS, affected));
        }
    }

    /** Half of the groups lose their gateway with the leader. */
    private static List<Reading> endLeader(Testbed testbed, LoadTopic topic, boolean orderly)
            throws InterruptedException {
        MeasuredMuster muster = testbed.muster();
        muster.recover();
        testbed.settle(SETTLE_LIMIT);
        Contender leader = muster.atLeader();
        Contender follower = muster.atFollower();
        try (GroupLoad load = new GroupLoad(MemberCodec.CONSUMER, topic, INTERVAL)) {
            List<LoadGroup> atLeader = addGroups(load, leader, GROUPS / 2);
            List<LoadGroup> atFollower = addGroups(load, follower, GROUPS / 2);
            load.start();
            load.commitOnce();
            watch(load, muster.leaderEnd(orderly));
            return List.of(gaps(leader.name(), atLeader), gaps(follower.name(), atFollower));
        }
    }

    private static List<LoadGroup> addGroups(GroupLoad load, Contender contender, int count) {
        return load.addGroups(contender.bootstrap(), count, MEMBERS, GroupLoad.CONNECTION_PER_MEMBER);
    }

    private static void watch(GroupLoad load, Runnable end) {
        List<LoadMember> members = load.members();
        members.forEach(LoadMember::resetObservations);
        CompletableFuture<Void> ended = CompletableFuture.runAsync(end);
        load.await("the end of the process", ended::isDone);
        ended.join();
        long until = System.nanoTime() + AFTERMATH.toNanos();
        load.await("an answer to each member", () -> members.stream().allMatch(each -> each.wasAnsweredAfter(until)));
    }

    private static Reading gaps(String row, List<LoadGroup> groups) {
        List<LoadMember> members =
                groups.stream().flatMap(group -> group.members().stream()).toList();
        double[] gaps = members.stream()
                .mapToDouble(member -> ScenarioRun.millis(member.longestGap()))
                .toArray();
        return Reading.of(
                row,
                ResultTable.median(DoubleStream.of(gaps)),
                DoubleStream.of(gaps).max().orElseThrow(),
                (double) members.stream().filter(LoadMember::wasFenced).count());
    }
}
