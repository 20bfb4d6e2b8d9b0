package io.muster.bench.scenario;

import io.muster.bench.clients.Bystander;
import io.muster.bench.load.Crowd;
import io.muster.bench.load.GroupLoad;
import io.muster.bench.load.LoadTopic;
import io.muster.bench.report.Figure;
import io.muster.bench.report.Reading;
import io.muster.bench.report.ResultTable;
import io.muster.bench.servers.Contender;
import io.muster.bench.servers.MeasuredKafka;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;

/** Clients that never pause: what they do to a bystander, and how much of their work gets done when there are too many. */
final class NeighboursScenario implements BenchmarkScenario {
    private static final int DESCRIBERS = 8;
    private static final String OVERLOAD = "overload";
    private static final Duration SETTLE_LIMIT = Duration.ofSeconds(3);

    /** The rate of commits rises for about 40 s, while Java compiles their way. */
    private static final int WARM_UP_WINDOWS = 6;

    /** The usual load comes last, so that it has the warmest servers. */
    private static final List<Integer> LOAD_FACTORS = List.of(2, 10, 1);

    /** @param repeat returns the work per second */
    private record Loop(String section, int groups, Consumer<Crowd> prepare, ToDoubleFunction<Crowd> repeat) {}

    @Override
    public String name() {
        return "neighbours";
    }

    @Override
    public String title() {
        return "Noisy neighbours and overload";
    }

    @Override
    public ResultTable measure(ScenarioRun run) throws Exception {
        int described = run.effort().largeGroup();
        int clients = 3 * described / 10;
        Duration window = run.effort().loopTime();
        Duration warmUp = window.multipliedBy(WARM_UP_WINDOWS);
        ResultTable table = new ResultTable(
                ("For %d s, %d clients with a connection each join a new group and leave it, or commit, as fast as they are answered."
                                + " Or %d clients describe %s empty groups in each request. In the overload, each client joins a new"
                                + " group, fetches its offset, commits and leaves. There are as many clients, or 2 or 10 times as"
                                + " many, and the peak is the best of these rates. The loops run in this order on servers that have just"
                                + " started, and the warm commits follow %d s of commits that do not count.%s")
                        .formatted(
                                window.toSeconds(),
                                clients,
                                DESCRIBERS,
                                ResultTable.format(described),
                                warmUp.toSeconds(),
                                Bystander.CONDITIONS),
                Bystander.figuresAfter(
                        Figure.of("per second", Contender.ONE_BROKER),
                        Figure.of("÷ peak"),
                        Figure.of("lost sessions")));
        List<Loop> noise = List.of(
                new Loop("commits", clients, Crowd::joinAndCommit, crowd -> crowd.repeatCommits(window)),
                new Loop(
                        "describes",
                        described,
                        NeighboursScenario::leaveEmptyGroups,
                        crowd -> crowd.repeatDescribes(DESCRIBERS, window)),
                new Loop("joins", clients, crowd -> {}, crowd -> crowd.repeatJoins(window)),
                new Loop(
                        "commits, warm",
                        clients,
                        crowd -> crowd.joinAndWarmUp(warmUp),
                        crowd -> crowd.repeatCommits(window)));
        List<Loop> overload = LOAD_FACTORS.stream()
                .map(factor -> new Loop(
                        OVERLOAD + " x" + factor, factor * clients, crowd -> {}, crowd -> crowd.repeatJobs(window)))
                .toList();
        for (int round = 0; round < run.effort().failovers(); round++) {
            for (String row : List.of(Contender.MUSTER, Contender.ONE_BROKER)) {
                measure(run, table, row, wanted(run, noise, row), wanted(run, overload, row));
            }
        }
        return table;
    }

    private static void leaveEmptyGroups(Crowd crowd) {
        crowd.joinAndCommit();
        crowd.leave();
    }

    private static List<Loop> wanted(ScenarioRun run, List<Loop> loops, String row) {
        return loops.stream().filter(loop -> run.wants(loop.section(), row)).toList();
    }

    private static void measure(ScenarioRun run, ResultTable table, String row, List<Loop> noise, List<Loop> overload)
            throws Exception {
        if (noise.isEmpty() && overload.isEmpty()) {
            return;
        }
        MeasuredKafka kafka = run.testbed().oneBroker();
        Contender contender = kafka.contender();
        if (row.equals(Contender.MUSTER)) {
            run.testbed().muster().recover();
            contender = run.testbed().muster().atFollower().named(row);
        }
        LoadTopic topic = kafka.createTopic(1);
        try (Bystander bystander = Bystander.start(contender, kafka.createTopic(Bystander.MEMBERS))) {
            for (Loop loop : noise) {
                run.report(table, loop.section(), take(run, loop, contender, topic, bystander));
            }
            Map<String, Reading> readings = new LinkedHashMap<>();
            for (Loop loop : overload) {
                readings.put(loop.section(), take(run, loop, contender, topic, bystander));
            }
            double peak = readings.values().stream()
                    .mapToDouble(reading -> reading.values().get(0))
                    .max()
                    .orElse(Double.NaN);
            readings.forEach((section, reading) -> run.report(table, section, withShareOf(peak, reading)));
        }
        run.testbed().reset(); // the loops leave tens of thousands of empty groups
    }

    private static Reading take(ScenarioRun run, Loop loop, Contender contender, LoadTopic topic, Bystander bystander)
            throws InterruptedException {
        run.testbed().settle(SETTLE_LIMIT);
        try (Crowd crowd =
                new Crowd(contender.bootstrap(), topic, loop.groups(), GroupLoad.CONNECTION_PER_MEMBER, run.limit())) {
            loop.prepare().accept(crowd);
            bystander.startClock();
            double perSecond = loop.repeat().applyAsDouble(crowd);
            return bystander.reading(contender.name(), perSecond, Double.NaN, crowd.takeLostSessions());
        }
    }

    private static Reading withShareOf(double peak, Reading reading) {
        List<Double> values = new ArrayList<>(reading.values());
        values.set(1, values.get(0) / peak);
        return new Reading(reading.row(), values);
    }
}
