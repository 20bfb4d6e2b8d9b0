package io.muster.bench.scenario;

import io.muster.bench.clients.LiveConsumers;
import io.muster.bench.clients.LiveConsumers.Observed;
import io.muster.bench.report.Figure;
import io.muster.bench.report.Reading;
import io.muster.bench.report.ResultTable;
import io.muster.bench.servers.Contender;
import io.muster.bench.servers.MeasuredKafka;
import io.muster.bench.servers.MeasuredMuster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What applications feel of an upgrade of Muster's nodes, beside one of the brokers. */
final class ServerRollScenario implements BenchmarkScenario {
    private static final int BROKERS = 3;
    private static final int GROUPS = 6;

    /** Each has one partition, and each broker leads one. */
    private static final int MEMBERS = BROKERS;

    private static final int RECORDS_PER_SECOND = 15;
    private static final Duration DOWN = Duration.ofSeconds(4);
    private static final Duration UP = Duration.ofSeconds(10);

    @Override
    public String name() {
        return "server-roll";
    }

    @Override
    public String title() {
        return "The servers restart one by one";
    }

    @Override
    public ResultTable measure(ScenarioRun run) throws Exception {
        int rounds = run.effort().failovers();
        ResultTable table = new ResultTable(
                ("%d groups of %d Java consumers read %d records a second from three brokers, and call commitSync after each."
                                + " Each server gets SIGTERM, Muster's leader last. It stays down for %d s, and the next stops"
                                + " %d s after it is back. A gap lasts from sending a record to the end of its commit. Rounds: %d.")
                        .formatted(GROUPS, MEMBERS, RECORDS_PER_SECOND, DOWN.toSeconds(), UP.toSeconds(), rounds),
                Figure.of("longest gap, ms", Contender.THREE_BROKERS),
                Figure.of("while a server stops, ms", Contender.THREE_BROKERS),
                Figure.of("failures"),
                Figure.of("revoked partitions"));
        run.testbed().reset();
        run.interleave(table, "", rounds, List.of(() -> rollNodes(run), () -> rollBrokers(run)));
        run.testbed().reset();
        return table;
    }

    private static List<Reading> rollNodes(ScenarioRun run) throws Exception {
        try (MeasuredMuster muster = run.testbed().newMusterOnThreeBrokers()) {
            return roll(run, muster.withAllGateways(muster.atLeader()), muster.nodeStops(), muster::recover);
        }
    }

    private static List<Reading> rollBrokers(ScenarioRun run) throws Exception {
        MeasuredKafka kafka = run.testbed().threeBrokers();
        List<Runnable> stops = IntStream.range(0, BROKERS)
                .mapToObj(id -> kafka.brokerEnd(id, true))
                .toList();
        return roll(run, kafka.contender(), stops, kafka::recover);
    }

    private static List<Reading> roll(ScenarioRun run, Contender way, List<Runnable> stops, Runnable restart)
            throws Exception {
        List<Observed> stopping = new ArrayList<>();
        List<Observed> returning = new ArrayList<>();
        try (LiveConsumers consumers =
                new LiveConsumers(way, run.testbed().threeBrokers().createTopic(MEMBERS, BROKERS))) {
            consumers.start(way, GROUPS, MEMBERS);
            consumers.flow(RECORDS_PER_SECOND, () -> {}, UP);
            for (Runnable stop : stops) {
                stopping.add(consumers.flow(RECORDS_PER_SECOND, stop, DOWN));
                returning.add(consumers.flow(RECORDS_PER_SECOND, restart, UP));
            }
        }
        List<Observed> all =
                Stream.concat(stopping.stream(), returning.stream()).toList();
        return List.of(Reading.of(
                way.name(),
                longestGap(all),
                longestGap(stopping),
                all.stream().mapToInt(Observed::failures).sum(),
                all.stream().mapToInt(Observed::revoked).sum()));
    }

    private static double longestGap(List<Observed> steps) {
        return steps.stream().mapToDouble(Observed::longestDelayMillis).max().orElseThrow();
    }
}
