package io.muster.bench;

import io.muster.bench.report.Hardware;
import io.muster.bench.report.ProgressLog;
import io.muster.bench.report.ResultTable;
import io.muster.bench.scenario.BenchmarkScenario;
import io.muster.bench.scenario.Effort;
import io.muster.bench.scenario.ScenarioRun;
import io.muster.bench.servers.Testbed;
import io.muster.cluster.kafka.Benchmark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** Runs the scenarios one after the other. One that fails costs only its own table. */
@Command(
        name = BenchmarkCommand.NAME,
        sortOptions = false,
        description = "Measures Muster beside Kafka on this machine, and prints the tables for docs/performance.md. "
                + "Exits with 1 if a scenario failed.")
public final class BenchmarkCommand implements Callable<Integer> {
    static final String NAME = "cluster-tests/benchmark.sh";

    private static final Logger LOG = LoggerFactory.getLogger(BenchmarkCommand.class);
    private static final Path TABLES = Path.of("target", "benchmark", "tables.md");

    @Option(names = "--short", description = "Fewer and shorter rounds.")
    boolean brief;

    @Option(names = "--smoke", description = "Tiny sizes, only to see that the scenarios work.")
    boolean smoke;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "The rounds that count, in place of 5, or 3 with --short.")
    int rounds;

    @Option(
            names = "--minutes",
            paramLabel = "N",
            description = "How long records flow in load, in place of 60, or 18 with --short.")
    int minutes;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "NAME",
            completionCandidates = ScenarioNames.class,
            description = "Some of: ${COMPLETION-CANDIDATES}. Default: all but load.")
    List<String> only = new ArrayList<>();

    @Option(
            names = "--skip",
            paramLabel = "REGEX",
            description =
                    "Leaves out the rows of fleet, new-groups, failover and neighbours, and the sections of hand-over,"
                            + " in whose name it is found. A name reads"
                            + " 'new-groups warm: three brokers', so 'broker' leaves only Muster's rows, and 'Muster' only Kafka's.")
    @Nullable
    Pattern skip;

    @Option(
            names = "--limit",
            paramLabel = "SECONDS",
            description =
                    "How long a row of new-groups, failover or neighbours waits for the servers. Default: ${DEFAULT-VALUE}.")
    int limitSeconds = 120;

    @Option(
            names = "--beside",
            paramLabel = "DIRECTORY",
            description =
                    "The absolute path of another distribution, as build-release.sh prints it. The fail-over measures it too.")
    @Nullable
    Path beside;

    @Option(names = "--help", usageHelp = true, description = "Shows this help.")
    boolean help;

    private final ProgressLog progress = new ProgressLog();
    private final List<String> arguments;
    private boolean failed;

    static final class ScenarioNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return names().iterator();
        }
    }

    private BenchmarkCommand(List<String> arguments) {
        this.arguments = arguments;
    }

    public static void main(String[] args) {
        System.exit(new CommandLine(new BenchmarkCommand(List.of(args))).execute(args));
    }

    @Override
    public Integer call() throws IOException {
        if (!Benchmark.isOn()) {
            System.err.println("Start the benchmark with " + NAME + ", which names the distribution to measure.");
            return ExitCode.USAGE;
        }
        if (!names().containsAll(only)) {
            System.err.println("--only takes some of " + names() + ", not " + only);
            return ExitCode.USAGE;
        }
        if (beside != null && !Files.isExecutable(beside.resolve("bin/muster"))) {
            System.err.println("--beside takes a directory with bin/muster, not " + beside.toAbsolutePath());
            return ExitCode.USAGE;
        }
        Effort sizes = smoke ? Effort.SMOKE : brief ? Effort.SHORT : Effort.FULL;
        if (minutes > 0) {
            sizes = sizes.withLoadTime(Duration.ofMinutes(minutes));
        }
        Effort effort = rounds > 0 ? sizes.withRounds(rounds) : sizes;
        Files.createDirectories(TABLES.getParent());
        StringBuilder sections = new StringBuilder();
        try (Testbed testbed = new Testbed(progress, beside)) {
            for (BenchmarkScenario scenario : BenchmarkScenario.all()) {
                if (only.isEmpty() ? scenario.runsByDefault() : only.contains(scenario.name())) {
                    sections.append("\n### " + scenario.title() + "\n\n" + run(scenario, testbed, effort));
                    Files.writeString(TABLES, heading(effort) + sections); // for a run that is interrupted
                }
            }
        }
        System.out.print(Files.readString(TABLES));
        return failed ? ExitCode.SOFTWARE : ExitCode.OK;
    }

    private String run(BenchmarkScenario scenario, Testbed testbed, Effort effort) {
        progress.say(scenario.name() + ": setting up");
        Duration limit = Duration.ofSeconds(limitSeconds);
        Predicate<String> isSkipped = skip == null ? row -> false : skip.asPredicate();
        ScenarioRun run = new ScenarioRun(scenario.name(), testbed, effort, progress, isSkipped, limit);
        try (run) {
            ResultTable table = scenario.measure(run);
            testbed.endScenario();
            return table.markdown(limit);
        } catch (Exception | AssertionError e) {
            failed = true;
            LOG.error("{} failed", scenario.name(), e);
            progress.say(scenario.name() + " FAILED: " + e + " (see cluster-tests/target/benchmark/benchmark.log)");
            testbed.reset();
            return "**Failed:** " + e + "\n"
                    + run.partialTable()
                            .map(table -> "\n" + table.markdown(limit))
                            .orElse("");
        }
    }

    private String heading(Effort effort) throws IOException {
        return "`%s%s` took %s minutes on %s.\nFigures are medians of %d interleaved rounds, with the range in parentheses.\n"
                .formatted(
                        NAME,
                        arguments.stream().map(argument -> " " + argument).collect(Collectors.joining()),
                        progress.elapsed(),
                        Hardware.describe(),
                        effort.rounds());
    }

    private static List<String> names() {
        return BenchmarkScenario.all().stream().map(BenchmarkScenario::name).toList();
    }
}
