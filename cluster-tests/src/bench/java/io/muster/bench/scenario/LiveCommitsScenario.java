package io.muster.bench.scenario;

import io.muster.bench.clients.LiveConsumers;
import io.muster.bench.clients.LiveConsumers.Observed;
import io.muster.bench.report.Figure;
import io.muster.bench.report.Reading;
import io.muster.bench.report.ResultTable;
import io.muster.bench.scenario.ScenarioRun.Turn;
import io.muster.bench.servers.Contender;
import io.muster.bench.servers.MeasuredKafka;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** How long an application waits for a commit while the servers have time to spare. */
final class LiveCommitsScenario implements BenchmarkScenario {
    private static final int MEMBERS = 30;
    private static final int PARTITIONS = 3 * MEMBERS;
    private static final int RECORDS_PER_SECOND = 300;
    private static final int WARM_UP_ROUNDS = 4;

    /** At the rate of the live records, the compilers would need minutes. */
    private static final int WARM_UP_BACKLOG = 30_000;

    @Override
    public String name() {
        return "live-commits";
    }

    @Override
    public String title() {
        return "A commit after each record";
    }

    @Override
    public ResultTable measure(ScenarioRun run) throws Exception {
        ResultTable table = new ResultTable(
                "%d Java consumers share %d partitions with %d records a second, and call commitSync after each."
                        .formatted(MEMBERS, PARTITIONS, RECORDS_PER_SECOND),
                Figure.of("median commit, ms", Contender.ONE_BROKER, Contender.BARE_RELAY),
                Figure.of("p99, ms"),
                Figure.of("failures"));
        MeasuredKafka kafka = run.testbed().oneBroker();
        Duration window = run.effort().roundTime().multipliedBy(2);
        List<LiveConsumers> all = new ArrayList<>();
        List<Turn> turns = new ArrayList<>();
        try {
            for (Contender way : List.of(
                    kafka.contender(),
                    run.testbed().bareRelay(),
                    run.testbed().muster().atFollower())) {
                LiveConsumers consumers = new LiveConsumers(kafka.contender(), kafka.createTopic(PARTITIONS));
                all.add(consumers);
                consumers.start(way, 1, MEMBERS);
                consumers.processBacklog(WARM_UP_BACKLOG * run.effort().warmUpFactor());
                turns.add(() -> {
                    Observed seen = consumers.flow(RECORDS_PER_SECOND, () -> {}, window);
                    return List.of(
                            Reading.of(way.name(), seen.medianCommitMillis(), seen.p99CommitMillis(), seen.failures()));
                });
            }
            run.compare(table, "", WARM_UP_ROUNDS, turns);
        } finally {
            all.forEach(LiveConsumers::close);
        }
        return table;
    }
}
