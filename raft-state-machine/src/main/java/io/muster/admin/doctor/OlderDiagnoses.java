package io.muster.admin.doctor;

import io.muster.rpc.proto.AdminWire.CheckResult;
import io.muster.rpc.proto.AdminWire.CheckResult.Severity;
import io.muster.rpc.proto.AdminWire.DiagnoseResponse;

/**
 * Judges the results of a node of 0.5.0 or earlier as this release would, so that an exit code does not depend on which node answers during
 * an upgrade. It may read their summaries, because a release's wording never changes.
 */
public final class OlderDiagnoses {
    private OlderDiagnoses() {}

    /** Leaves the results of a later node as they are. */
    public static DiagnoseResponse revise(DiagnoseResponse answer) {
        boolean mixed = answer.getResultsList().stream()
                .anyMatch(each ->
                        each.getCheck().equals(Diagnosis.VERSIONS) && each.getSeverity() == Severity.SEVERITY_NOTE);
        DiagnoseResponse.Builder revised = answer.toBuilder();
        revised.getResultsBuilderList().stream()
                .filter(each -> !each.hasTolerated() && each.getSeverityValue() >= Severity.SEVERITY_WARNING_VALUE)
                .forEach(each -> revise(each, mixed));
        return revised.build();
    }

    private static void revise(CheckResult.Builder result, boolean mixed) {
        String summary = result.getSummary();
        boolean isNote = switch (result.getCheck()) {
            case Diagnosis.GROUPS -> mixed;
            case "certificates" -> mixed && summary.contains(" expires at ");
            case "limits" -> summary.endsWith(" are in use") && !summary.startsWith("the limit on open files");
            default -> false;
        };
        boolean isTolerated = switch (result.getCheck()) {
            case "quorum" -> summary.startsWith("the link ");
            case "disk" -> summary.contains(" hangs, ");
            case "certificates" -> summary.contains(" expires at ");
            case "memory" -> true;
            default -> false;
        };
        if (isNote) {
            result.setSeverity(Severity.SEVERITY_NOTE);
        }
        result.setTolerated(isTolerated && result.getSeverity() == Severity.SEVERITY_PROBLEM);
    }
}
