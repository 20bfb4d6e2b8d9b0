package io.muster.bench.scenario;

import io.muster.bench.report.ResultTable;
import java.util.List;

/** One table of the benchmark. */
public interface BenchmarkScenario {
    /** In the order in which they run. The fail-over leaves servers dead, so those that follow it restart them or have their own. */
    static List<BenchmarkScenario> all() {
        return List.of(
                new HandOverScenario(),
                new RollingRestartScenario(),
                new SteeringScenario(),
                new BlueGreenScenario(),
                new AdoptionScenario(),
                new CrashScenario(),
                new FleetScenario(),
                new HeartbeatsScenario(),
                new CommitsScenario(),
                new LiveCommitsScenario(),
                new RecordsScenario(),
                new RebalancesScenario(),
                new FirstCommitScenario(),
                new NewGroupsScenario(),
                new FailoverScenario(),
                new ServerRollScenario(),
                new NeighboursScenario(),
                new SamplingScenario(),
                new ProbesScenario(),
                new FirstLookScenario(),
                new DirectRecordsScenario(),
                new PatternsScenario(),
                new LoadScenario());
    }

    /** What {@code --only} takes. */
    String name();

    String title();

    /** Whether it also runs without {@code --only}. */
    default boolean runsByDefault() {
        return true;
    }

    ResultTable measure(ScenarioRun run) throws Exception;
}
