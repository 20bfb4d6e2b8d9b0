package io.muster.admin.doctor;

import io.muster.admin.health.HealthTotals;
import io.muster.rpc.proto.AdminWire.HealthCounts;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse;
import java.util.List;
import java.util.stream.Collectors;

/** Counts the groups that need attention. Their faults are mostly their applications', so none is a problem of the cluster. */
final class HealthChecks {
    private static final String ADVICE =
            "muster groups list --unhealthy lists them, and muster groups explain GROUP says why.";

    private static final String ONLY_A_NOTE =
            " This is only a note for ten minutes after a node's start, and while releases are mixed.";

    private HealthChecks() {}

    static void groups(ClusterReport report, CheckResults results) {
        List<HealthCounts> parts = report.facts().values().stream()
                .map(ClusterReport.Sample::facts)
                .filter(NodeFactsResponse::hasGroups)
                .map(NodeFactsResponse::getGroups)
                .toList();
        HealthCounts counts = HealthTotals.sum(parts);
        String unsampled = counts.getUnsampled() == 0 ? "" : "; " + counts.getUnsampled() + " more have no sample yet";
        String summary = "of " + counts.getSampled() + " group(s), " + counts.getProblems() + " have a problem and "
                + counts.getWarnings() + " a warning: " + worst(counts) + unsampled;
        if (counts.getProblems() > 0 && (report.hasRecentStart() || ReleaseChecks.areMixed(report))) {
            results.note(summary, ADVICE + ONLY_A_NOTE);
        } else if (counts.getProblems() > 0) {
            results.warning(summary, ADVICE);
        } else if (counts.getWarnings() > 0) {
            results.note(summary, ADVICE);
        }
        if (counts.getUnknownLag() > 0) {
            results.note(
                    "the lag of " + counts.getUnknownLag() + " group(s) is not fully known; for one, "
                            + counts.getLagTrouble(),
                    "muster groups lag GROUP says what is missing.");
        }
        results.okIfEmpty(
                parts.isEmpty()
                        ? "no node samples its groups"
                        : "none of " + counts.getSampled() + " sampled group(s) needs attention" + unsampled);
    }

    private static String worst(HealthCounts counts) {
        boolean more = counts.getProblems() + counts.getWarnings() > counts.getWorstCount();
        return counts.getWorstList().stream()
                .map(group ->
                        group.getGroupId() + " (" + group.getHealth().getWorst().getKind() + ")")
                .collect(Collectors.joining(", ", "", more ? " and others" : ""));
    }
}
