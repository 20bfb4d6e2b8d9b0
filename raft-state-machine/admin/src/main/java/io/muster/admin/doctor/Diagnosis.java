package io.muster.admin.doctor;

import io.muster.rpc.proto.AdminWire.CheckResult;
import io.muster.rpc.proto.AdminWire.DiagnoseResponse;
import io.muster.rpc.proto.AdminWire.NodeState;
import java.util.List;
import java.util.function.BiConsumer;

/** Runs all checks. A new check is one method and one line here. */
public final class Diagnosis {
    /** The one check that is about applications rather than the cluster. */
    public static final String GROUPS = "groups";

    static final String VERSIONS = "versions";

    private record Check(String name, BiConsumer<ClusterReport, CheckResults> run) {}

    private static final List<Check> CHECKS = List.of(
            new Check(VERSIONS, ReleaseChecks::versions),
            new Check("levels", ReleaseChecks::levels),
            new Check("quorum", ClusterChecks::quorum),
            new Check("lag", ClusterChecks::lag),
            new Check("threads", ShardChecks::threads),
            new Check("decisions", ShardChecks::decisions),
            new Check("topics", ShardChecks::topics),
            new Check("memory", ShardChecks::memory),
            new Check("limits", LimitChecks::limits),
            new Check("claims", ClusterChecks::claims),
            new Check("upstream", ClusterChecks::upstream),
            new Check(GROUPS, HealthChecks::groups),
            new Check("disk", MachineChecks::disk),
            new Check("certificates", CertificateChecks::certificates),
            new Check("clocks", MachineChecks::clocks),
            new Check("assignors", AssignorChecks::assignors),
            new Check("configuration", MachineChecks::configuration));

    private Diagnosis() {}

    public static List<String> checkNames() {
        return CHECKS.stream().map(Check::name).toList();
    }

    /** At least one result per check, always in the same order of checks. */
    public static DiagnoseResponse of(ClusterReport report) {
        return DiagnoseResponse.newBuilder()
                .setClusterName(report.status().getClusterName())
                .addAllResults(CHECKS.stream()
                        .flatMap(check -> run(check, report).stream())
                        .toList())
                .build();
    }

    private static List<CheckResult> run(Check check, ClusterReport report) {
        CheckResults results = new CheckResults(check.name());
        if (report.reachable().isEmpty() && !appliesWithoutCoordinators(check, report)) {
            results.note(
                    report.isInconclusive()
                            ? "not checked: no node answered in time"
                            : "not checked: no coordinator runs",
                    "");
        } else {
            check.run().accept(report, results);
        }
        return results.all();
    }

    /** A coordinator that a full disk has stopped still reports that disk. */
    private static boolean appliesWithoutCoordinators(Check check, ClusterReport report) {
        return check.name().equals("quorum")
                || (check.name().equals("disk")
                        && report.status().getNodesList().stream().anyMatch(NodeState::hasDisk));
    }
}
