package io.muster.bench.scenario;

import io.muster.bench.clients.Client;
import io.muster.bench.clients.RealGroup;
import io.muster.bench.load.LoadTopic;
import io.muster.bench.report.Figure;
import io.muster.bench.report.Reading;
import io.muster.bench.report.ResultTable;
import io.muster.bench.scenario.ScenarioRun.Turn;
import io.muster.bench.servers.Contender;
import io.muster.cluster.clients.Librdkafka;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** How long a partition has no owner when real clients come and go. */
final class HandOverScenario implements BenchmarkScenario {
    private static final int MEMBERS = 3;
    private static final int PARTITIONS = 12;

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
            consumers.put(
                    "librdkafka",
                    List.of(
                            () -> change(Client.LIBRDKAFKA, broker, topic),
                            () -> change(Client.LIBRDKAFKA, muster, topic)));
        } else {
            run.say("no rows for librdkafka, because CONFLUENT_KAFKA_PYTHON names no Python");
        }
        run.sideBySide(table, run.effort().rounds(), consumers);
        run.sideBySide(
                table,
                run.effort().rounds(),
                Map.of(
                        "Streams",
                        List.of(
                                () -> change(Client.STREAMS, broker, topic),
                                () -> change(Client.STREAMS, muster, topic))));
        run.saveChart(table.chart().svg());
        return table;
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
