package io.muster.bench.scenario;

import io.muster.bench.report.ResultTable;
import java.util.List;

/** One table of docs/performance.md. */
public interface BenchmarkScenario {
    /** In the order in which they run. The fail-over leaves servers dead, so those that follow it restart them or have their own. */
    static List<BenchmarkScenario> all() {
        return List.of(
                new HandOverScenario(),
                new RollingRestartScenario(),
                new SteeringScenario(),
                new CrashScenario(),
                new FleetScenario(),
                new HeartbeatsScenario(),
                new CommitsScenario(),
                new RecordsScenario(),
                new RebalancesScenario(),
                new FirstCommitScenario(),
                new NewGroupsScenario(),
                new FailoverScenario(),
                new NeighboursScenario(),
                new SamplingScenario(),
                new PatternsScenario());
    }

    /** What {@code --only} takes. */
    String name();

    String title();

    /** Whether the figures that it compares are also drawn, as {@code NAME.svg} beside the tables. */
    default boolean hasChart() {
        return false;
    }

    ResultTable measure(ScenarioRun run) throws Exception;
}
