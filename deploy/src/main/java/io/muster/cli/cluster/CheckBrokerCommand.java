package io.muster.cli.cluster;

import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.OutputOptions;
import io.muster.cli.cluster.DoctorCommand.Row;
import io.muster.gateway.check.BrokerCheck;
import io.muster.gateway.check.BrokerReport;
import io.muster.gateway.check.BrokerReport.Verdict;
import io.muster.gateway.check.CannotCheckException;
import io.muster.gateway.check.LayoutCheck;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.direct.LayoutPlan;
import io.muster.server.config.MusterConfig.Upstream;
import io.muster.server.config.UpstreamSettings;
import io.muster.server.config.yaml.InvalidConfigException;
import io.muster.support.Printable;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster check-broker}. */
@Command(
        name = "check-broker",
        description =
                "Tries on a Kafka cluster what Muster's claim relies on, and says what holds. Creates one topic and"
                        + " one group with a random name, deletes them again, and touches nothing else. Needs no running node.",
        footer = {
            "%nExamples:",
            "  muster check-broker /etc/muster/muster.yaml",
            "  muster check-broker --bootstrap-server kafka1:9092 \\",
            "      --command-config client.properties"
        },
        exitCodeList = {
            "0:Everything holds.",
            "1:The checks could not run, for example for lack of a right.",
            "2:Wrong usage.",
            "3:A problem: do not use Muster with these brokers, or with this layout as it is now.",
            "4:Warnings or skipped checks, and no problem."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class CheckBrokerCommand implements Callable<Integer> {
    private static final String CLUSTER_NAME = "check";

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description =
                    "A node's configuration (YAML). Only its section upstream is read, and what gateway says about direct records.")
    private @Nullable Path file;

    @Option(
            names = "--bootstrap-server",
            split = ",",
            paramLabel = "HOST:PORT",
            description = "The brokers, not Muster's gateways. Replaces upstream.bootstrapServers.")
    private List<String> bootstrapServers = List.of();

    @Option(
            names = "--command-config",
            paramLabel = "PROPERTIES",
            description = "A file of Kafka client properties. Replaces upstream.properties.")
    private @Nullable Path properties;

    @Option(
            names = "--prefix",
            defaultValue = BrokerCheck.DEFAULT_PREFIX,
            paramLabel = "TEXT",
            description =
                    "How the name of the scratch topic, group and transactional id begins. Default: ${DEFAULT-VALUE}")
    private String prefix;

    @Mixin
    private LayoutOptions layout;

    @Mixin
    private OutputOptions output;

    private record ReportJson(
            String clusterId,
            String scratchName,
            long problems,
            long warnings,
            long skipped,
            List<Row> results,
            LayoutSteps layoutSteps) {}

    @Override
    public Integer call() {
        if (file == null && bootstrapServers.isEmpty() && properties == null) {
            throw output.usageError("Give a node's configuration file, or --bootstrap-server.");
        }
        if (!prefix.matches("[A-Za-z0-9._-]{0,200}")) {
            throw output.usageError("--prefix may hold letters, digits, '.', '_' and '-' only, at most 200 of them.");
        }
        try {
            Upstream upstream = UpstreamSettings.read(file, bootstrapServers, properties);
            UpstreamConfig config =
                    new UpstreamConfig(upstream.bootstrapServers(), CLUSTER_NAME, upstream.properties());
            return run(config, layout.goal(file, config, output));
        } catch (InvalidConfigException | CannotCheckException e) {
            return output.fail(e.getMessage());
        }
    }

    /** After Ctrl-C the process lives until the scratch topic and group are deleted. */
    private int run(UpstreamConfig config, Optional<LayoutPlan.Goal> goal) throws CannotCheckException {
        BrokerCheck check = new BrokerCheck(config, prefix);
        AtomicBoolean cancelled = new AtomicBoolean();
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            cancelled.set(true);
            ended.join();
        }));
        try {
            output.progress("Checking with the scratch name " + check.scratchName());
            BrokerReport report = check.run(cancelled::get);
            if (goal.isEmpty() || cancelled.get()) {
                return output.print(show(report, LayoutPlan.NONE));
            }
            LayoutCheck direct = LayoutCheck.run(config, goal.get(), check.scratchName());
            return output.print(show(report.and(direct.findings()), direct.plan()));
        } finally {
            ended.complete(true);
        }
    }

    /** For a script, a step that is left to do counts as a problem, because clients must not use the layout yet. */
    private static Output show(BrokerReport report, LayoutPlan plan) {
        LayoutSteps steps = LayoutSteps.of(plan);
        long toDo = report.count(Verdict.TO_DO);
        long problems = report.count(Verdict.PROBLEM) + toDo;
        long warnings = report.count(Verdict.WARNING);
        long skipped = report.count(Verdict.SKIPPED);
        return new Output(
                "%s%nKafka cluster %s: %s problem(s), %s warning(s), %s skipped%s"
                        .formatted(
                                DoctorCommand.table(rows(report, "to do")),
                                Printable.line(report.clusterId()),
                                problems - toDo,
                                warnings,
                                skipped,
                                (toDo > 0 ? ". Direct records are not set up yet." : "") + steps.text()),
                new ReportJson(
                        report.clusterId(),
                        report.scratchName(),
                        problems,
                        warnings,
                        skipped,
                        rows(report, "problem"),
                        steps),
                problems > 0 ? ClusterHealth.UNHEALTHY_EXIT : warnings + skipped > 0 ? DoctorCommand.WARNINGS_EXIT : 0);
    }

    private static List<Row> rows(BrokerReport report, String toDo) {
        return report.findings().stream()
                .map(each -> new Row(
                        each.check(),
                        each.verdict() == Verdict.TO_DO
                                ? toDo
                                : each.verdict().name().toLowerCase(Locale.ROOT),
                        each.summary(),
                        each.advice()))
                .toList();
    }
}
