package io.muster.cli.cluster;

import io.muster.admin.doctor.Diagnosis;
import io.muster.cli.client.AdminOptions;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.EnumNames;
import io.muster.cli.client.Table;
import io.muster.rpc.proto.AdminWire.CheckResult;
import io.muster.rpc.proto.AdminWire.CheckResult.Severity;
import io.muster.rpc.proto.AdminWire.DiagnoseRequest;
import io.muster.rpc.proto.AdminWire.DiagnoseResponse;
import io.muster.support.Printable;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code muster doctor}. */
@Command(
        name = "doctor",
        description =
                "Checks versions, feature levels, quorum, lag, the shards' work, limits, claims, upstream, groups, disks,"
                        + " certificates, clocks, assignors and configuration, and says what to do. Changes nothing. Run it before, during"
                        + " and after an upgrade.",
        footer = {
            "%nExamples:",
            "  muster doctor --admin muster1:7070,muster2:7070",
            "  until muster doctor --skip-groups; do sleep 2; done"
        },
        exitCodeList = {
            "0:Nothing but notes.",
            "1:No node could be asked.",
            "2:Wrong usage.",
            "3:A problem.",
            "4:Warnings, and no problem."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class DoctorCommand implements Callable<Integer> {
    static final int WARNINGS_EXIT = 4;

    @Mixin
    private AdminOptions options;

    @Option(
            names = "--skip-groups",
            description =
                    "Leaves out the applications' health, so that an unhealthy group does not hold up work on the nodes.")
    private boolean skipGroups;

    @Option(
            names = "--skip",
            paramLabel = "CHECK",
            split = ",",
            description =
                    "Leaves out these checks, such as one whose finding lasts until every node has been restarted.")
    private List<String> skipped = List.of();

    /** The result of one check, also of {@code check-broker}. */
    record Row(String check, String severity, String summary, String advice) {}

    private record DiagnosisJson(String clusterName, long problems, long warnings, List<Row> results) {}

    @Override
    public Integer call() {
        if (!Diagnosis.checkNames().containsAll(skipped)) {
            throw options.usageError("--skip takes the names of checks: " + String.join(", ", Diagnosis.checkNames()));
        }
        return options.read(stub -> show(selected(stub.diagnose(DiagnoseRequest.getDefaultInstance()))));
    }

    private DiagnoseResponse selected(DiagnoseResponse all) {
        return all.toBuilder()
                .clearResults()
                .addAllResults(all.getResultsList().stream()
                        .filter(result -> !(skipGroups && result.getCheck().equals(Diagnosis.GROUPS)))
                        .filter(result -> !skipped.contains(result.getCheck()))
                        .toList())
                .build();
    }

    public static Output show(DiagnoseResponse diagnosis) {
        List<Row> results =
                diagnosis.getResultsList().stream().map(DoctorCommand::row).toList();
        long problems = count(diagnosis, Severity.SEVERITY_PROBLEM);
        long warnings = count(diagnosis, Severity.SEVERITY_WARNING);
        return new Output(
                "%s%nCluster %s: %s problem(s), %s warning(s)"
                        .formatted(table(results), Printable.line(diagnosis.getClusterName()), problems, warnings),
                new DiagnosisJson(diagnosis.getClusterName(), problems, warnings, results),
                problems > 0 ? ClusterHealth.UNHEALTHY_EXIT : warnings > 0 ? WARNINGS_EXIT : 0);
    }

    static Row row(CheckResult result) {
        return new Row(
                result.getCheck(), EnumNames.words(result.getSeverity()), result.getSummary(), result.getAdvice());
    }

    static Table table(List<Row> results) {
        Table table = new Table("CHECK", "RESULT", "FINDING");
        for (Row result : results) {
            table.row(result.check(), result.severity(), result.summary());
            if (!result.advice().isEmpty()) {
                table.row("", "", "-> " + result.advice());
            }
        }
        return table;
    }

    private static long count(DiagnoseResponse diagnosis, Severity severity) {
        return diagnosis.getResultsList().stream()
                .filter(result -> result.getSeverity() == severity)
                .count();
    }
}
