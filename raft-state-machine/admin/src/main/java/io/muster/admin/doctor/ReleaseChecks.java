package io.muster.admin.doctor;

import io.muster.core.collection.SafeCopies;
import io.muster.rpc.proto.AdminWire.NodeState;
import io.muster.rpc.proto.AdminWire.ShardState;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** How far an upgrade has come. Mixed releases are a normal step of it, so they are notes. */
final class ReleaseChecks {
    private ReleaseChecks() {}

    static void versions(ClusterReport report, CheckResults results) {
        Map<String, String> nodes = new TreeMap<>();
        report.reachable().forEach(node -> nodes.put(node.getNodeId(), versionOf(node)));
        Set<String> versions = SafeCopies.setOf(nodes.values());
        if (versions.size() > 1) {
            results.note("the nodes differ: " + CheckResults.byValue(nodes), "Finish the upgrade, one node at a time.");
        }
        Map<String, String> gateways = gatewaysUnlikeTheirNodes(report);
        if (versions.size() == 1 && !gateways.isEmpty()) {
            results.note(
                    "gateways differ from the nodes: " + CheckResults.byValue(gateways),
                    "Upgrade these gateways before you raise the level.");
        }
        results.okIfEmpty("all nodes that answer and their gateways run " + String.join(", ", versions));
    }

    static boolean areMixed(ClusterReport report) {
        List<NodeState> nodes = report.reachable();
        return nodes.stream().map(ReleaseChecks::versionOf).distinct().count() > 1
                || !gatewaysUnlikeTheirNodes(report).isEmpty();
    }

    /** Builds between two releases print the same version, so the level that a process reads counts too. */
    private static String versionOf(NodeState node) {
        return node.getVersion() + " (reads level " + node.getSupportedFeatureLevel() + ")";
    }

    private static Map<String, String> gatewaysUnlikeTheirNodes(ClusterReport report) {
        Map<String, String> gateways = new TreeMap<>();
        for (NodeState node : report.reachable()) {
            node.getGatewayFeatureLevelsMap().forEach((gateway, level) -> {
                if (level != node.getSupportedFeatureLevel()) {
                    gateways.put(gateway, "a version that reads level " + level);
                }
            });
        }
        for (ClusterReport.Sample sample : report.facts().values()) {
            sample.facts().getGatewayVersionsMap().forEach((gateway, version) -> {
                if (!version.equals(sample.facts().getVersion())) {
                    gateways.put(gateway, version);
                }
            });
        }
        return gateways;
    }

    static void levels(ClusterReport report, CheckResults results) {
        IntSummaryStatistics levels = IntStream.range(0, report.status().getShards())
                .mapToObj(shard -> report.replicasOf(shard).values().stream()
                        .mapToInt(ShardState::getFeatureLevel)
                        .max())
                .flatMapToInt(OptionalInt::stream)
                .summaryStatistics();
        int common = report.reachable().stream()
                .mapToInt(NodeState::getSupportedFeatureLevel)
                .min()
                .orElse(0);
        boolean allAnswer = report.reachable().size() == report.status().getNodesCount();
        if (levels.getCount() == 0) {
            results.note("not checked: no node has opened a shard", "");
        } else if (levels.getMin() < levels.getMax()) {
            results.warning(
                    "the shards are at feature levels from " + levels.getMin() + " to " + levels.getMax(),
                    "A raise was interrupted. Run muster cluster raise-level again.");
        } else if (allAnswer && common > levels.getMax()) {
            results.note(
                    "the cluster is at feature level " + levels.getMax() + ", and all nodes read " + common,
                    "Run muster cluster raise-level once you trust this version. It rules out a downgrade.");
        }
        results.okIfEmpty("the cluster is at feature level " + levels.getMax());
    }
}
