package io.muster.bench.scenario;

import io.muster.bench.load.ClosedLoop;
import io.muster.bench.load.GroupLoad;
import io.muster.bench.load.LoadMember;
import io.muster.bench.load.MemberCodec;
import io.muster.bench.report.Figure;
import io.muster.bench.report.Reading;
import io.muster.bench.report.ResultTable;
import io.muster.bench.scenario.ScenarioRun.CoordinatorUnderTest;
import io.muster.bench.scenario.ScenarioRun.Turn;
import io.muster.bench.servers.Contender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** What a coordinator spends most of its life on. */
final class HeartbeatsScenario implements BenchmarkScenario {
    private static final int GROUPS = 100;
    private static final int MEMBERS = 10;
    private static final int CONNECTIONS = 18;
    private static final int DEPTH = 4;

    @Override
    public String name() {
        return "heartbeats";
    }

    @Override
    public String title() {
        return "Heartbeats that change nothing";
    }

    @Override
    public ResultTable measure(ScenarioRun run) throws Exception {
        ResultTable table = new ResultTable(
                "%d groups of %d members share %d connections, each with %d requests in flight."
                        .formatted(GROUPS, MEMBERS, CONNECTIONS, DEPTH),
                Figure.of("CPU each, µs", Contender.ONE_BROKER),
                Figure.of("per second"),
                Figure.of("p99, ms"));
        List<CoordinatorUnderTest> coordinators = new ArrayList<>(run.coordinators());
        coordinators.add(new CoordinatorUnderTest(
                run.testbed().muster().atFollower(), run.testbed().oneBroker()));
        for (MemberCodec codec : MemberCodec.ALL) {
            List<Turn> turns = new ArrayList<>();
            for (CoordinatorUnderTest coordinator : coordinators) {
                GroupLoad load = run.keep(
                        new GroupLoad(codec, coordinator.kafka().createTopic(MEMBERS), Duration.ofMillis(250)));
                load.addGroups(coordinator.contender().bootstrap(), GROUPS, MEMBERS, CONNECTIONS);
                run.stabilizeKeptGroups();
                turns.add(() -> List.of(
                        saturate(load, coordinator.contender(), run.effort().roundTime())));
            }
            // The second type finds most of the servers' code compiled.
            run.compare(table, codec.name(), codec.equals(MemberCodec.CONSUMER) ? 6 : 2, turns);
        }
        return table;
    }

    private static Reading saturate(GroupLoad load, Contender contender, Duration duration) {
        Duration before = contender.cpuTime();
        ClosedLoop.Result result = load.saturate(LoadMember::heartbeat, DEPTH, duration);
        double cpuMicros = 1000 * ScenarioRun.millis(contender.cpuTime().minus(before));
        return Reading.of(contender.name(), cpuMicros / result.requests(), result.perSecond(), result.p99Millis());
    }
}
