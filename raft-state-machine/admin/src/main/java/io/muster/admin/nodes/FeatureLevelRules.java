package io.muster.admin.nodes;

import io.muster.core.message.FeatureLevel;
import io.muster.rpc.proto.AdminWire;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the feature level that all nodes support. */
public final class FeatureLevelRules {
    private FeatureLevelRules() {}

    /** The highest level that all of these nodes read. */
    public static int common(List<AdminWire.NodeState> nodes) {
        return nodes.stream()
                .mapToInt(AdminWire.NodeState::getSupportedFeatureLevel)
                .min()
                .orElse(FeatureLevel.FLOOR);
    }

    /**
     * Why the cluster cannot be raised, in a sentence; empty if it can.
     *
     * @param level 0 for the highest that all nodes read
     */
    public static Optional<String> obstacle(List<AdminWire.NodeState> nodes, int level) {
        for (AdminWire.NodeState node : nodes) {
            if (!node.getReachable()) {
                return Optional.of("Node " + node.getNodeId() + " does not answer, so it is not known what it reads.");
            }
            if (node.getSupportedFeatureLevel() < level) {
                return Optional.of("Node " + node.getNodeId() + " reads no feature level above "
                        + node.getSupportedFeatureLevel() + "; upgrade it first.");
            }
        }
        return olderGateway(nodes, level == 0 ? common(nodes) : level);
    }

    /** A level also permits frames that an older gateway cannot do without. */
    private static Optional<String> olderGateway(List<AdminWire.NodeState> nodes, int level) {
        return nodes.stream()
                .flatMap(node -> node.getGatewayFeatureLevelsMap().entrySet().stream())
                .filter(gateway -> gateway.getValue() < level)
                .min(Map.Entry.comparingByKey())
                .map(gateway -> "Gateway " + gateway.getKey() + " reads no feature level above " + gateway.getValue()
                        + "; upgrade it first.");
    }
}
