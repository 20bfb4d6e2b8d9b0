package io.muster.cli.cluster;

import io.muster.rpc.proto.AdminWire.CheckResult;
import io.muster.rpc.proto.AdminWire.CheckResult.Severity;
import io.muster.rpc.proto.AdminWire.ClusterStatusResponse;
import io.muster.support.Printable;
import java.util.List;
import java.util.function.Predicate;

/** The verdict of {@code cluster status}. Scripts rely on exit code 0 while all nodes answer and all clients are served, whatever else the doctor finds. */
record ClusterHealth(ClusterStatusResponse status) {
    /** 1 means that the node could not be asked, and 2 is wrong usage. */
    static final int UNHEALTHY_EXIT = 3;

    /** The doctor only warns of a node that is slow. But no other node may be stopped meanwhile, so here it is a problem. */
    List<String> problems() {
        List<String> found =
                summaries(result -> result.getSeverity() == Severity.SEVERITY_PROBLEM && !result.getTolerated());
        return found.isEmpty()
                ? status.getNodesList().stream()
                        .filter(node -> !node.getReachable())
                        .map(node -> node.getNodeId() + " runs, but did not answer")
                        .toList()
                : found;
    }

    /** Includes the doctor's problems that affect no client yet. */
    List<String> warnings() {
        return summaries(result -> result.getSeverity() == Severity.SEVERITY_WARNING || result.getTolerated());
    }

    /** The doctor's results, without the checks that found nothing. */
    List<DoctorCommand.Row> findings() {
        return status.getDiagnosis().getResultsList().stream()
                .filter(result -> result.getSeverity() != Severity.SEVERITY_OK)
                .map(DoctorCommand::row)
                .toList();
    }

    int exitCode() {
        return problems().isEmpty() ? 0 : UNHEALTHY_EXIT;
    }

    /** The findings and the verdict, each after a line break. */
    String text() {
        String findings = findings().isEmpty() ? "" : "%n%n%s%n".formatted(DoctorCommand.table(findings()));

        return findings + System.lineSeparator() + Printable.line(verdict());
    }

    private String verdict() {
        if (!problems().isEmpty()) {
            return "UNHEALTHY: " + String.join("; ", problems());
        }
        List<String> tolerated = summaries(CheckResult::getTolerated);
        if (!tolerated.isEmpty()) {
            return "Healthy for now, but " + String.join("; ", tolerated);
        }
        return warnings().isEmpty()
                ? "Healthy: all nodes are up, every shard has a leader, upstream answers"
                : "Healthy, but see the " + warnings().size() + " warning(s) above";
    }

    private List<String> summaries(Predicate<CheckResult> selected) {
        return status.getDiagnosis().getResultsList().stream()
                .filter(selected)
                .map(CheckResult::getSummary)
                .toList();
    }
}
