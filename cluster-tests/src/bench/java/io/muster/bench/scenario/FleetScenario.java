package io.muster.bench.scenario;

import io.muster.bench.clients.Bystander;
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

/** What consumers at rest cost at their real pace, at which little is batched. */
final class FleetScenario implements BenchmarkScenario {
    private static final int MEMBERS_PER_GROUP = 10;
    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(5);

    /** What Muster tells the members of a shard with 3,000 of them. */
    private static final Duration RESTING_INTERVAL = Duration.ofSeconds(1);

    private static final Duration WINDOW = Duration.ofSeconds(10);

    @Override
    public String name() {
        return "fleet";
    }

    @Override
    public String title() {
        return "Consumers at rest";
    }

    @Override
    public ResultTable measure(ScenarioRun run) throws Exception {
        int members = 3 * run.effort().largeGroup();
        ResultTable table = new ResultTable(
                ("Simulated consumers in groups of %d have a connection each, and commit every 5 s. They send a heartbeat every 5 s, but with short"
                                + " intervals every second to Muster. They use a follower's gateway. A round lasts %d s.%s")
                        .formatted(MEMBERS_PER_GROUP, WINDOW.toSeconds(), Bystander.CONDITIONS),
                Bystander.figuresAfter(
                        Figure.of("all CPU, ms per s", Contender.ONE_BROKER),
                        Figure.of("Muster's"),
                        Figure.of("the broker's")));
        compare(run, table, members, DEFAULT_INTERVAL, 2);
        compare(run, table, members, RESTING_INTERVAL, 0);
        return table;
    }

    private static void compare(ScenarioRun run, ResultTable table, int members, Duration musterInterval, int warmUps)
            throws Exception {
        String section =
                ResultTable.format(members) + (musterInterval.equals(DEFAULT_INTERVAL) ? "" : ", short intervals");
        MeasuredKafka kafka = run.testbed().oneBroker();
        LoadTopic topic = kafka.createTopic(2 * MEMBERS_PER_GROUP);
        Contender broker = kafka.contender();
        List<Turn> turns = new ArrayList<>();
        List<Bystander> bystanders = new ArrayList<>();
        try {
            for (String row : List.of(Contender.ONE_BROKER, Contender.MUSTER)) {
                if (!run.wants(section, row)) {
                    continue;
                }
                boolean direct = row.equals(Contender.ONE_BROKER);
                Contender contender =
                        direct ? broker : run.testbed().muster().atFollower().named(row);
                Bystander bystander = Bystander.start(contender, kafka.createTopic(Bystander.MEMBERS));
                bystanders.add(bystander);
                GroupLoad load = run.keep(
                        new GroupLoad(MemberCodec.CONSUMER, topic, direct ? DEFAULT_INTERVAL : musterInterval));
                load.addGroups(
                        contender.bootstrap(),
                        members / MEMBERS_PER_GROUP,
                        MEMBERS_PER_GROUP,
                        GroupLoad.CONNECTION_PER_MEMBER);
                turns.add(() -> {
                    run.stabilizeKeptGroups(); // a session does not outlast two turns of the other contender
                    return List.of(atRest(load, contender, broker, bystander));
                });
            }
            run.compare(table, section, warmUps, turns);
        } finally {
            bystanders.forEach(Bystander::close);
        }
    }

    private static Reading atRest(GroupLoad load, Contender contender, Contender broker, Bystander bystander) {
        // The members were silent during the other turn, so Muster stores that they are back. Their next heartbeats get
        // the leases.
        load.consumeFor(DEFAULT_INTERVAL.multipliedBy(2), DEFAULT_INTERVAL);
        bystander.startClock();
        long startNanos = System.nanoTime();
        Duration contenderBefore = contender.cpuTime();
        Duration brokerBefore = broker.cpuTime();
        load.consumeFor(WINDOW, DEFAULT_INTERVAL);
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        double musterRate = ScenarioRun.musterCpuMillis(contender, contenderBefore) / seconds;
        double brokerRate = ScenarioRun.millis(broker.cpuTime().minus(brokerBefore)) / seconds;
        return bystander.reading(
                contender.name(),
                Double.isNaN(musterRate) ? brokerRate : musterRate + brokerRate,
                musterRate,
                brokerRate);
    }
}
