package io.muster.bench.scenario;

import io.muster.bench.load.ClosedLoop;
import io.muster.bench.load.GroupLoad;
import io.muster.bench.load.LoadMember;
import io.muster.bench.load.LoadTopic;
import io.muster.bench.load.MemberCodec;
import io.muster.bench.report.Figure;
import io.muster.bench.report.Reading;
import io.muster.bench.report.ResultTable;
import io.muster.bench.scenario.ScenarioRun.Turn;
import io.muster.bench.servers.Contender;
import io.muster.bench.servers.ProxyCpu;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The broker stores every commit, so a proxy's cost comes on top of the broker's. */
final class CommitsScenario implements BenchmarkScenario {
    private static final int GROUPS = 100;
    private static final int MEMBERS = 10;
    private static final int CONNECTIONS = 64;
    private static final int WARM_UP_ROUNDS = 8;

    @Override
    public String name() {
        return "commits";
    }

    @Override
    public String title() {
        return "Commits";
    }

    @Override
    public ResultTable measure(ScenarioRun run) throws Exception {
        ResultTable table = new ResultTable(
                "%d groups of %d consumers share %d connections, each with one commit in flight."
                        .formatted(GROUPS, MEMBERS, CONNECTIONS),
                Figure.of("per second", Contender.ONE_BROKER, Contender.BARE_RELAY),
                Figure.of("CPU of the proxy's threads, µs each"),
                Figure.of("of its process"),
                Figure.of("p99, ms"));
        LoadTopic topic = run.testbed().oneBroker().createTopic(MEMBERS);
        List<Turn> turns = new ArrayList<>();
        for (Contender contender : run.waysToTheBroker()) {
            GroupLoad load = run.keep(new GroupLoad(MemberCodec.CONSUMER, topic, Duration.ofMillis(250)));
            load.addGroups(contender.bootstrap(), GROUPS, MEMBERS, CONNECTIONS);
            run.stabilizeKeptGroups();
            load.commitOnce(); // waits for Muster's claims
            turns.add(() -> List.of(saturate(load, contender, run.effort().roundTime())));
        }
        run.compare(table, "", WARM_UP_ROUNDS, turns);
        return table;
    }

    private static Reading saturate(GroupLoad load, Contender contender, Duration duration) {
        load.start(); // a commit does not renew a session
        load.pause();
        ProxyCpu before = ProxyCpu.of(contender);
        ClosedLoop.Result result = load.saturate(LoadMember::commit, 1, duration);
        ProxyCpu millis = ProxyCpu.of(contender).minus(before);
        double thousands = result.requests() / 1000.0;
        return Reading.of(
                contender.name(),
                result.perSecond(),
                millis.threads() / thousands,
                millis.process() / thousands,
                result.p99Millis());
    }
}
