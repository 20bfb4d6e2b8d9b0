package io.muster.bench.scenario;

import io.muster.bench.load.GroupLoad;
import io.muster.bench.report.ProgressLog;
import io.muster.bench.report.Reading;
import io.muster.bench.report.ResultTable;
import io.muster.bench.servers.Contender;
import io.muster.bench.servers.MeasuredKafka;
import io.muster.bench.servers.Testbed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What a scenario works with: the servers, the sizes, and the rounds in which contenders take turns. */
public final class ScenarioRun implements AutoCloseable {
    /** One contender's turn in a round. */
    @FunctionalInterface
    interface Turn {
        List<Reading> take() throws Exception;
    }

    /** A group coordinator, and the cluster that has the topics of its groups. */
    record CoordinatorUnderTest(Contender contender, MeasuredKafka kafka) {}

    private final String name;
    private final Testbed testbed;
    private final Effort effort;
    private final ProgressLog progress;
    private final Predicate<String> isSkipped;
    private final Duration limit;
    private final Deque<GroupLoad> loads = new ArrayDeque<>();
    private @Nullable ResultTable partialTable;

    /** @param isSkipped takes a row as {@code scenario section: contender} */
    public ScenarioRun(
            String name,
            Testbed testbed,
            Effort effort,
            ProgressLog progress,
            Predicate<String> isSkipped,
            Duration limit) {
        this.isSkipped = isSkipped;
        this.limit = limit;
        this.name = name;
        this.testbed = testbed;
        this.effort = effort;
        this.progress = progress;
    }

    Testbed testbed() {
        return testbed;
    }

    Effort effort() {
        return effort;
    }

    /** How long a row waits for the servers to cope with its load. */
    Duration limit() {
        return limit;
    }

    boolean wants(String section, String row) {
        return !isSkipped.test(name + " " + section + ": " + row);
    }

    /** Adds a reading that was taken outside the rounds of this class. */
    void report(ResultTable table, String section, Reading reading) {
        add(table, section, reading);
        progress.say(name + " " + section + ": " + reading);
    }

    void say(String what) {
        progress.say(name + ": " + what);
    }

    /** Writes it as {@code NAME.svg} beside the tables. */
    void saveChart(String svg) throws IOException {
        Files.writeString(Path.of("target", "benchmark", name + ".svg"), svg);
    }

    /** The rows so far, for a scenario that has failed. */
    public Optional<ResultTable> partialTable() {
        return Optional.ofNullable(partialTable);
    }

    /** One broker and Muster, and three brokers if the run has the time. */
    List<CoordinatorUnderTest> coordinators() {
        if (!effort.alwaysThreeBrokers()) {
            return List.of(oneBroker(), muster());
        }
        return List.of(
                oneBroker(),
                new CoordinatorUnderTest(testbed.threeBrokers().contender(), testbed.threeBrokers()),
                muster());
    }

    /** The one broker directly, through the bare relay, and through Muster. */
    List<Contender> waysToTheBroker() throws IOException {
        return List.of(
                testbed.oneBroker().contender(),
                testbed.bareRelay(),
                testbed.muster().atLeader());
    }

    /** Keeps groups for all turns of the next {@link #compare}, which closes them. */
    GroupLoad keep(GroupLoad load) {
        loads.add(load);
        return load;
    }

    /** Lets new groups join, and renews the sessions of the earlier ones, which could expire while cold servers are at work. */
    void stabilizeKeptGroups() {
        for (GroupLoad load : loads) {
            load.start();
            load.pause();
        }
    }

    /** Takes the turns in discarded rounds first, and then in the rounds that count. */
    void compare(ResultTable table, String section, int warmUpRounds, List<Turn> turns) throws Exception {
        int warmUps = warmUpRounds * effort.warmUpFactor();
        for (int round = 1; round <= warmUps; round++) {
            for (Turn turn : turns) {
                say(section, "warm-up " + round + "/" + warmUps, turn.take());
            }
        }
        interleave(table, section, effort.rounds(), turns);
        close();
    }

    /** Each round begins with another contender, so that none always follows the same one. */
    void interleave(ResultTable table, String section, int rounds, List<Turn> turns) throws Exception {
        List<Turn> order = new ArrayList<>(turns);
        for (int round = 1; round <= rounds; round++) {
            for (Turn turn : order) {
                testbed.settle(effort.roundTime().dividedBy(2));
                List<Reading> readings = turn.take();
                readings.forEach(reading -> add(table, section, reading));
                say(section, "round " + round + "/" + rounds, readings);
            }
            Collections.rotate(order, -1);
        }
    }

    /** Takes all rounds of all turns, by section, at the same time. That suits turns that mostly wait for clients' timers. */
    void sideBySide(ResultTable table, int rounds, Map<String, List<Turn>> sections) throws Exception {
        record Running(String section, Future<List<Reading>> readings) {}
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Running> all = new ArrayList<>();
            for (int round = 0; round < rounds; round++) {
                sections.forEach((section, turns) ->
                        turns.forEach(turn -> all.add(new Running(section, threads.submit(turn::take)))));
            }
            for (Running each : all) {
                List<Reading> readings = each.readings().get();
                readings.forEach(reading -> table.add(each.section(), reading));
                say(each.section(), "side by side", readings);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** The CPU time of all nodes since an earlier reading, or NaN for the way without Muster. */
    static double musterCpuMillis(Contender contender, Duration before) {
        return contender.name().startsWith(Contender.ONE_BROKER)
                ? Double.NaN
                : millis(contender.cpuTime().minus(before));
    }

    static double millis(Duration duration) {
        return duration.toNanos() / 1e6;
    }

    @Override
    public void close() {
        while (!loads.isEmpty()) {
            loads.remove().close();
        }
    }

    private CoordinatorUnderTest oneBroker() {
        return new CoordinatorUnderTest(testbed.oneBroker().contender(), testbed.oneBroker());
    }

    private CoordinatorUnderTest muster() {
        return new CoordinatorUnderTest(testbed.muster().atLeader(), testbed.oneBroker());
    }

    private void add(ResultTable table, String section, Reading reading) {
        table.add(section, reading);
        partialTable = table;
    }

    private void say(String section, String round, List<Reading> readings) {
        readings.forEach(reading -> progress.say((name + " " + section).trim() + ", " + round + ": " + reading));
    }
}
