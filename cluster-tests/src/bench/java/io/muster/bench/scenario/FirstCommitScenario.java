package io.muster.bench.scenario;

import io.muster.bench.load.GroupLoad;
import io.muster.bench.load.LoadTopic;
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

/** Muster stores a commit only under its claim, which it has yet to make for a new group. */
final class FirstCommitScenario implements BenchmarkScenario {
    @Override
    public String name() {
        return "first-commit";
    }

    @Override
    public String title() {
        return "A new group's first commit";
    }

    @Override
    public ResultTable measure(ScenarioRun run) throws Exception {
        ResultTable table =
                new ResultTable("One consumer commits as soon as it has its partition.", Figure.of("stored after, ms"));
        List<Turn> turns = new ArrayList<>();
        for (CoordinatorUnderTest coordinator : run.coordinators()) {
            LoadTopic topic = coordinator.kafka().createTopic(1);
            turns.add(() -> List.of(commit(coordinator.contender(), topic)));
        }
        run.compare(table, "", 0, turns);
        return table;
    }

    private static Reading commit(Contender contender, LoadTopic topic) {
        try (GroupLoad load = new GroupLoad(MemberCodec.CONSUMER, topic, Duration.ofMillis(100))) {
            load.addGroups(contender.bootstrap(), 1, 1, GroupLoad.CONNECTION_PER_MEMBER);
            load.start();
            return Reading.of(contender.name(), ScenarioRun.millis(load.commitOnce()));
        }
    }
}
