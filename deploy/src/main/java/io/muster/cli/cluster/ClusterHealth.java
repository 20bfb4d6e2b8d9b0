package io.muster.cli.cluster;

import io.muster.admin.doctor.ClusterReport;
import io.muster.rpc.proto.AdminWire;
import io.muster.session.ConnectedGateways;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The verdict of {@code cluster status}.
 *
 * @param gateways the most gateways that any node is connected to
 * @param gatewaysWithoutUpstream how many gateways say that no broker answers them
 */
record ClusterHealth(int gateways, int gatewaysWithoutUpstream, List<String> problems) {
    /** 1 means that the node could not be asked, and 2 is wrong usage. */
    static final int UNHEALTHY_EXIT = 3;

    static ClusterHealth of(AdminWire.ClusterStatusResponse status) {
        List<AdminWire.NodeState> nodes = status.getNodesList();
        ClusterReport report = new ClusterReport(status, Map.of());
        int away = (int) nodes.stream()
                .flatMap(node -> node.getGatewayTroublesList().stream())
                .filter(warning -> warning.endsWith(ConnectedGateways.UPSTREAM_UNREACHABLE))
                .distinct()
                .count();
        int gateways = nodes.stream().mapToInt(AdminWire.NodeState::getGateways).reduce(away, Math::max);
        List<String> problems = new ArrayList<>();
        nodes.stream()
                .filter(node ->
                        !node.getReachable() && node.getDisk().getState() != AdminWire.DiskStatus.State.STATE_STOPPING)
                .forEach(node -> problems.add("node " + node.getNodeId() + " " + failureOf(node)));
        IntStream.range(0, status.getShards())
                .filter(report::lacksLeader)
                .forEach(shard -> problems.add("shard " + shard + " has no leader"));
        for (AdminWire.NodeState node : nodes) {
            node.getShardsList().stream()
                    .filter(AdminWire.ShardState::hasStuckThread)
                    .forEach(shard ->
                            problems.add("shard " + shard.getShard() + " is stuck on node " + node.getNodeId()));
        }
        boolean diskProblems = problems.addAll(DiskText.problems(nodes));
        // A stopped coordinator does not report its gateways.
        if (gateways == 0 && !diskProblems && !report.isInconclusive()) {
            problems.add("no gateway is connected");
        }
        if (away > 0) {
            problems.add(away + " gateway(s) cannot reach upstream");
        }
        return new ClusterHealth(gateways, away, problems);
    }

    private static String failureOf(AdminWire.NodeState node) {
        if (node.getSlow()) {
            return "runs, but did not answer in time (--timeout)";
        }
        return node.getTimedOut() ? "did not answer in time (--timeout)" : "is down";
    }

    int exitCode() {
        return problems().isEmpty() ? 0 : UNHEALTHY_EXIT;
    }

    /** The upstream line and the summary, each after a line break. */
    String text() {
        String upstream = gateways == 0
                ? "unknown"
                : "reached by " + (gateways - gatewaysWithoutUpstream) + " of " + gateways + " gateway(s)";
        String summary = problems().isEmpty()
                ? "Healthy: all nodes are up, every shard has a leader, upstream answers"
                : "UNHEALTHY: " + String.join("; ", problems());
        return "%nUpstream: %s%n%s".formatted(upstream, summary);
    }
}
