package io.muster.admin.doctor;

import io.muster.rpc.proto.AdminWire.CheckResult;
import io.muster.rpc.proto.AdminWire.CheckResult.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The results of one check. */
final class CheckResults {
    private final String check;
    private final List<CheckResult> found = new ArrayList<>();

    CheckResults(String check) {
        this.check = check;
    }

    /** Worth knowing, and no reason to stop an upgrade. */
    void note(String summary, String advice) {
        add(Severity.SEVERITY_NOTE, summary, advice);
    }

    /** Needs attention soon. */
    void warning(String summary, String advice) {
        add(Severity.SEVERITY_WARNING, summary, advice);
    }

    /** Makes the cluster unhealthy: clients are affected, or a node is missing. */
    void problem(String summary, String advice) {
        add(Severity.SEVERITY_PROBLEM, summary, advice);
    }

    /** A problem despite which all clients are served for now. Scripts rely on {@code cluster status} exiting with 0 then. */
    void toleratedProblem(String summary, String advice) {
        found.add(result(Severity.SEVERITY_PROBLEM, summary, advice)
                .setTolerated(true)
                .build());
    }

    /** Adds an OK result, unless something was found. */
    void okIfEmpty(String summary) {
        if (found.isEmpty()) {
            add(Severity.SEVERITY_OK, summary, "");
        }
    }

    List<CheckResult> all() {
        return List.copyOf(found);
    }

    /** For example {@code 45s on node1, node2; 30s on node3}. */
    static String byValue(Map<String, String> valuesByNode) {
        Map<String, String> nodes = new TreeMap<>();
        new TreeMap<>(valuesByNode)
                .forEach((node, value) -> nodes.merge(value, node, (some, next) -> some + ", " + next));
        return nodes.entrySet().stream()
                .map(each -> each.getKey() + " on " + each.getValue())
                .collect(Collectors.joining("; "));
    }

    void add(Severity severity, String summary, String advice) {
        found.add(result(severity, summary, advice).build());
    }

    private CheckResult.Builder result(Severity severity, String summary, String advice) {
        return CheckResult.newBuilder()
                .setCheck(check)
                .setSeverity(severity)
                .setSummary(summary)
                .setAdvice(advice)
                .setTolerated(false); // without it, the command of 0.7.0 judges the result by its words
    }
}
