package io.muster.bench.scenario;

import io.muster.bench.load.GroupLoad;
import io.muster.bench.load.LoadTopic;
import io.muster.bench.load.MemberCodec;
import io.muster.bench.report.Figure;
import io.muster.bench.report.Reading;
import io.muster.bench.report.ResultTable;
import io.muster.bench.scenario.ScenarioRun.Turn;
import io.muster.bench.servers.Contender;
import io.muster.bench.servers.MeasuredKafka;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** What subscriptions by pattern cost while no topic changes. */
final class PatternsScenario implements BenchmarkScenario {
    private static final int TOPICS_PER_GROUP = 10;
    private static final int CONNECTIONS = 96;
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(5);

    /** The default of {@code patternRefresh}, so each round resolves each group's pattern once. */
    private static final Duration WINDOW = Duration.ofSeconds(10);

    @Override
    public String name() {
        return "patterns";
    }

    @Override
    public String title() {
        return "Subscriptions by pattern, at rest";
    }

    @Override
    public ResultTable measure(ScenarioRun run) throws Exception {
        int topics = run.effort().manyTopics();
        int groups = topics / TOPICS_PER_GROUP;
        ResultTable table = new ResultTable(
                ("%s groups of one consumer send a heartbeat every %d s. Each has a pattern of its own, which matches one of %s topics."
                                + " A round lasts %d s.")
                        .formatted(
                                ResultTable.format(groups),
                                HEARTBEAT_INTERVAL.toSeconds(),
                                ResultTable.format(topics),
                                WINDOW.toSeconds()),
                Figure.of("all CPU, ms per s", Contender.ONE_BROKER),
                Figure.of("Muster's"),
                Figure.of("the broker's"),
                Figure.of("heartbeats' p99, ms"));
        run.testbed().reset();
        MeasuredKafka kafka = run.testbed().oneBroker();
        LoadTopic matched = kafka.createTopic(1);
        kafka.createIdleTopics(topics - 1);
        Contender broker = kafka.contender();
        List<Turn> turns = new ArrayList<>();
        for (Contender contender : List.of(broker, run.testbed().muster().atLeader())) {
            GroupLoad load = run.keep(new GroupLoad(MemberCodec.CONSUMER_BY_PATTERN, matched, HEARTBEAT_INTERVAL));
            load.addGroups(contender.bootstrap(), groups, 1, CONNECTIONS);
            turns.add(() -> List.of(atRest(load, contender, broker)));
        }
        run.stabilizeKeptGroups();
        run.compare(table, "", 1, turns);
        // Deleting the topics would take as long as creating them.
        run.testbed().reset();
        return table;
    }

    private static Reading atRest(GroupLoad load, Contender contender, Contender broker) {
        // The members were silent during the other turn, so Muster stores that they are back.
        load.heartbeatFor(HEARTBEAT_INTERVAL);
        long startNanos = System.nanoTime();
        Duration contenderBefore = contender.cpuTime();
        Duration brokerBefore = broker.cpuTime();
        long p99Nanos = load.heartbeatFor(WINDOW).getValueAtPercentile(99);
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        double musterRate = ScenarioRun.musterCpuMillis(contender, contenderBefore) / seconds;
        double brokerRate = ScenarioRun.millis(broker.cpuTime().minus(brokerBefore)) / seconds;
        return Reading.of(
                contender.name(),
                Double.isNaN(musterRate) ? brokerRate : musterRate + brokerRate,
                musterRate,
                brokerRate,
                p99Nanos / 1e6);
    }
}
