package io.muster.bench.scenario;

import io.muster.bench.clients.Client;
import io.muster.bench.clients.RealGroup;
import io.muster.bench.load.Crowd;
import io.muster.bench.load.GroupLoad;
import io.muster.bench.load.LoadTopic;
import io.muster.bench.report.Figure;
import io.muster.bench.report.Reading;
import io.muster.bench.report.ResultTable;
import io.muster.bench.scenario.ScenarioRun.Turn;
import io.muster.bench.servers.Contender;
import io.muster.cluster.kit.Librdkafka;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;

/** How long a partition has no owner when real clients come and go. */
final class HandOverScenario implements BenchmarkScenario {
    private static final int MEMBERS = 3;
    private static final int PARTITIONS = 12;
    private static final int CROWD_GROUP_SIZE = 10;

    @Override
    public String name() {
        return "hand-over";
    }

    @Override
    public String title() {
        return "A member joins or leaves";
    }

    @Override
    public ResultTable measure(ScenarioRun run) throws Exception {
        ResultTable table = new ResultTable(
                "A fourth member joins a group at rest with %d partitions. When the group is at rest again, one leaves. A reading is the mean over the partitions that moved."
                        .formatted(PARTITIONS),
                Figure.of("no owner after a join, s", Contender.ONE_BROKER),
                Figure.of("no owner after a leave, s", Contender.ONE_BROKER),
                Figure.of("from the start of the member until balanced, s"));
        Contender broker = run.testbed().oneBroker().contender();
        Contender muster = run.testbed().muster().atFollower().named("Muster");
        LoadTopic topic = run.testbed().oneBroker().createTopic(PARTITIONS);
        Map<String, List<Turn>> consumers = new LinkedHashMap<>();
        consumers.put(
                "Java",
                List.of(
                        () -> change(Client.JAVA, broker, topic),
                        () -> change(Client.JAVA_CLASSIC_COOPERATIVE, broker.named(Contender.CLASSIC), topic),
                        () -> change(Client.JAVA, muster, topic)));
        if (Librdkafka.isInstalled()) {
            consumers.put("librdkafka", turns(Client.LIBRDKAFKA, broker, muster, topic));
        } else {
            run.say("no rows for librdkafka, because CONFLUENT_KAFKA_PYTHON names no Python");
        }
        consumers.keySet().removeIf(section -> !run.wants(section, ""));
        run.sideBySide(table, run.effort().rounds(), consumers);
        if (run.wants("Streams", "")) {
            run.sideBySide(
                    table, run.effort().rounds(), Map.of("Streams", turns(Client.STREAMS, broker, muster, topic)));
        }
        besideCrowd(run, table, muster, turns(Client.JAVA, broker, muster, topic));
        run.saveChart(table.chart().svg());
        return table;
    }

    /** The crowd keeps the interval that it is told. Kafka gets none, because its interval does not depend on the number of members. */
    private static void besideCrowd(ScenarioRun run, ResultTable table, Contender muster, List<Turn> turns)
            throws Exception {
        int members = 5 * run.effort().largeGroup();
        String section = "Java, beside " + ResultTable.format(members);
        if (!run.wants(section, "")) {
            return;
        }
        LoadTopic topic = run.testbed().oneBroker().createTopic(CROWD_GROUP_SIZE);
        try (Crowd crowd = new Crowd(
                run.testbed().muster().withAllGateways(muster).bootstrap(),
                topic,
                members / CROWD_GROUP_SIZE,
                CROWD_GROUP_SIZE,
                GroupLoad.CONNECTION_PER_MEMBER,
                run.limit())) {
            crowd.start();
            if (Double.isInfinite(crowd.secondsUntilStable())) {
                throw new IllegalStateException("the crowd is not stable within --limit");
            }
            run.say("the crowd is stable");
            FutureTask<ResultTable> rounds = new FutureTask<>(() -> {
                run.sideBySide(table, run.effort().rounds(), Map.of(section, turns));
                return table;
            });
            crowd.during(rounds);
            rounds.get();
            run.say("the crowd has lost " + crowd.takeLostSessions() + " sessions");
            crowd.leave();
        }
    }

    private static List<Turn> turns(Client client, Contender broker, Contender muster, LoadTopic topic) {
        return List.of(() -> change(client, broker, topic), () -> change(client, muster, topic));
    }

    private static List<Reading> change(Client client, Contender contender, LoadTopic topic)
            throws InterruptedException {
        try (RealGroup group = new RealGroup(client, contender.bootstrap(), topic)) {
            group.start(MEMBERS);
            group.rest();
            long joinedNanos = System.nanoTime();
            group.join();
            double untilBalanced = (group.awaitBalanced() - joinedNanos) / 1e9;
            double afterJoin = group.gapsSince(joinedNanos).average().orElseThrow();
            group.rest();
            long leftNanos = System.nanoTime();
            group.leave();
            group.awaitBalanced();
            return List.of(Reading.of(
                    contender.name(),
                    afterJoin,
                    group.gapsSince(leftNanos).average().orElseThrow(),
                    untilBalanced));
        }
    }
}
