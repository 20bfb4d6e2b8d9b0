package io.muster.bench.scenario;

import io.muster.bench.clients.Bystander;
import io.muster.bench.load.GroupLoad;
import io.muster.bench.load.LoadGroup;
import io.muster.bench.load.LoadMember;
import io.muster.bench.load.LoadTopic;
import io.muster.bench.load.MemberCodec;
import io.muster.bench.report.Figure;
import io.muster.bench.report.Reading;
import io.muster.bench.report.ResultTable;
import io.muster.bench.scenario.ScenarioRun.Turn;
import io.muster.bench.servers.Contender;
import io.muster.bench.servers.MeasuredKafka;
import io.muster.bench.servers.MeasuredMuster;
import io.muster.bench.servers.Testbed;
import io.muster.testing.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.DoubleStream;

/** How long members go without an answer when their coordinator's process ends. */
final class FailoverScenario implements BenchmarkScenario {
    private static final int GROUPS = 100;
    private static final int MEMBERS = 3;
    private static final int PARTITIONS = 6;
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final Duration NO_QUORUM = Duration.ofSeconds(10);

    /** A member is steady once it has repeated a heartbeat, which takes at most the default interval. */
    private static final Duration UNTIL_STEADY = Duration.ofSeconds(5);

    /** For restarted servers to finish their start. */
    private static final Duration SETTLE_LIMIT = Duration.ofSeconds(3);

    /** Members are watched for so long after the process has ended, lest an answer that was on its way counts as the recovery. */
    private static final Duration AFTERMATH = Duration.ofSeconds(1);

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
        Testbed testbed = run.testbed();
        ResultTable table = new ResultTable(
                ("%d groups of %d consumers send a heartbeat every %d ms. The figure is the longest gap between two "
                                + "answers to a member that loses its coordinator.%s Rounds: %d.")
                        .formatted(GROUPS, MEMBERS, INTERVAL.toMillis(), Bystander.CONDITIONS, rounds),
                Bystander.figuresAfter(
                        testbed.hasOtherMuster()
                                ? Figure.of("median member, ms", Contender.THREE_BROKERS, Contender.OTHER_MUSTER)
                                : Figure.of("median member, ms", Contender.THREE_BROKERS),
                        Figure.of("worst member, ms"),
                        Figure.of("fenced")));
        if (testbed.hasOtherMuster()) {
            testbed.reset(); // neither may be warmer than the other
        }
        for (boolean orderly : List.of(false, true)) {
            String section = orderly ? "SIGTERM" : "kill -9";
            List<Turn> turns = new ArrayList<>();
            if (run.wants(section, Contender.THREE_BROKERS)) {
                turns.add(() -> endBroker(run, orderly));
            }
            if (run.wants(section, Contender.MUSTER)) {
                MeasuredMuster muster = testbed.muster();
                turns.add(() ->
                        endLeader(run, muster, () -> muster.leaderEnd(orderly).run()));
            }
            if (testbed.hasOtherMuster() && run.wants(section, Contender.OTHER_MUSTER)) {
                MeasuredMuster other = testbed.otherMuster();
                turns.add(() ->
                        endLeader(run, other, () -> other.leaderEnd(orderly).run()));
            }
            run.interleave(table, section, rounds, turns);
        }
        String section = "no quorum for " + NO_QUORUM.toSeconds() + " s";
        if (run.wants(section, Contender.MUSTER)) {
            MeasuredMuster muster = testbed.muster();
            run.interleave(
                    table,
                    section,
                    rounds,
                    List.of(() -> endLeader(run, muster, () -> muster.suspendQuorum(NO_QUORUM))));
            muster.recover(); // the election may have come late
        }
        return table;
    }

    private static List<Reading> endBroker(ScenarioRun run, boolean orderly)
            throws ExecutionException, InterruptedException {
        MeasuredKafka kafka = run.testbed().threeBrokers();
        kafka.recover();
        LoadTopic topic = kafka.createTopic(PARTITIONS);
        run.testbed().settle(SETTLE_LIMIT);
        try (Bystander bystander = Bystander.start(kafka.contender(), kafka.createTopic(Bystander.MEMBERS));
                GroupLoad load = new GroupLoad(MemberCodec.CONSUMER, topic, INTERVAL)) {
            int victim = kafka.coordinatorOf(bystander.groupId());
            List<LoadGroup> groups = addGroups(load, kafka.contender(), GROUPS);
            load.start();
            load.commitOnce();
            List<LoadGroup> affected = groups.stream()
                    .filter(group -> group.coordinator().id() == victim)
                    .toList();
            long end = watch(run, load, bystander, kafka.brokerEnd(victim, orderly));
            return List.of(bystander.reading(Contender.THREE_BROKERS, gaps(affected, end)));
        }
    }

    /** Half of the groups lose their gateway with the leader. */
    private static List<Reading> endLeader(ScenarioRun run, MeasuredMuster muster, Runnable fault)
            throws ExecutionException, InterruptedException {
        MeasuredKafka kafka = run.testbed().oneBroker();
        muster.recover();
        LoadTopic topic = kafka.createTopic(PARTITIONS);
        run.testbed().settle(SETTLE_LIMIT);
        Contender leader = muster.withAllGateways(muster.atLeader());
        Contender follower = muster.atFollower();
        try (Bystander bystander = Bystander.start(follower, kafka.createTopic(Bystander.MEMBERS));
                GroupLoad load = new GroupLoad(MemberCodec.CONSUMER, topic, INTERVAL)) {
            List<LoadGroup> atLeader = addGroups(load, leader, GROUPS / 2);
            List<LoadGroup> atFollower = addGroups(load, follower, GROUPS / 2);
            load.start();
            load.commitOnce();
            long end = watch(run, load, bystander, fault);
            return List.of(
                    Bystander.noReading(leader.name(), gaps(atLeader, end)),
                    bystander.reading(follower.name(), gaps(atFollower, end)));
        }
    }

    private static List<LoadGroup> addGroups(GroupLoad load, Contender contender, int count) {
        return load.addGroups(contender.bootstrap(), count, MEMBERS, GroupLoad.CONNECTION_PER_MEMBER);
    }

    /** Returns the {@link System#nanoTime} after which an answer counts as the recovery. */
    private static long watch(ScenarioRun run, GroupLoad load, Bystander bystander, Runnable end) {
        load.runUntil(() -> false, UNTIL_STEADY);
        List<LoadMember> members = load.members();
        members.forEach(LoadMember::resetObservations);
        bystander.startClock();
        CompletableFuture<Void> ended = CompletableFuture.runAsync(end, Threads.ONE_EACH);
        load.await("the end of the process", ended::isDone);
        ended.join();
        long until = System.nanoTime() + AFTERMATH.toNanos();
        load.runUntil(
                () -> members.stream().allMatch(each -> each.wasAnsweredAfter(until))
                        && bystander.hasCommittedAfter(until),
                run.limit());
        return until;
    }

    private static double[] gaps(List<LoadGroup> groups, long endNanos) {
        List<LoadMember> members =
                groups.stream().flatMap(group -> group.members().stream()).toList();
        double[] gaps = members.stream()
                .mapToDouble(member -> member.wasAnsweredAfter(endNanos)
                        ? ScenarioRun.millis(member.longestGap())
                        : Double.POSITIVE_INFINITY)
                .toArray();
        return new double[] {
            ResultTable.median(DoubleStream.of(gaps)),
            DoubleStream.of(gaps).max().orElseThrow(),
            (double) members.stream().filter(LoadMember::wasFenced).count()
        };
    }
}
