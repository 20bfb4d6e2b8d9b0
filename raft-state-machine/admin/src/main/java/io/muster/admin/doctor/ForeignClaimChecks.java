package io.muster.admin.doctor;

import io.muster.admin.finding.ForeignClaimFindings;
import io.muster.rpc.proto.AdminWire.ForeignClaims;
import io.muster.rpc.proto.AdminWire.ForeignClaims.Kind;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Names the groups that another cluster of the same name holds at the brokers. Two such clusters can each serve groups of their own. */
final class ForeignClaimChecks {
    private static final int MAX_NAMED = 5;

    private ForeignClaimChecks() {}

    static void addTo(CheckResults results, ClusterReport report) {
        List<NodeFactsResponse> nodes = report.facts().values().stream()
                .map(ClusterReport.Sample::facts)
                .toList();
        boolean delayClients = nodes.stream().anyMatch(NodeFactsResponse::getForeignClaimsDelayClients);
        nodes.stream()
                .flatMap(node -> node.getForeignClaimsList().stream())
                .collect(Collectors.groupingBy(ForeignClaims::getKind, TreeMap::new, Collectors.toList()))
                .forEach((kind, parts) ->
                        add(results, kind, parts, report.status().getClusterName(), delayClients));
        if (nodes.stream().anyMatch(NodeFactsResponse::getForeignClaimsIncomplete)) {
            results.note(
                    "the brokers have not described all groups yet, so claims of another cluster may be missing",
                    "Run muster doctor again.");
        }
    }

    private static void add(
            CheckResults results, Kind kind, List<ForeignClaims> parts, String clusterName, boolean delayClients) {
        int count = parts.stream().mapToInt(ForeignClaims::getCount).sum();
        String named = parts.stream()
                .flatMap(part -> part.getGroupIdsList().stream())
                .sorted()
                .limit(MAX_NAMED)
                .collect(Collectors.joining(", ", "", count > MAX_NAMED ? " and others" : ""));
        String summary = ForeignClaimFindings.holder(kind, clusterName) + " holds " + count
                + " group(s) at the brokers: " + named;
        String advice = ForeignClaimFindings.effect(kind) + " " + ForeignClaimFindings.advice(kind, clusterName);
        if (!delayClients) {
            results.note(summary + ". No client of this cluster waits for them", advice);
        } else if (kind == Kind.KIND_LEFT_BEHIND) {
            results.warning(summary, advice);
        } else {
            results.problem(summary, advice);
        }
    }
}
