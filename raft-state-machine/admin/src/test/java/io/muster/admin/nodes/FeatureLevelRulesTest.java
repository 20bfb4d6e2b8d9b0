package io.muster.admin.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.rpc.proto.AdminWire;
import java.util.List;
import org.junit.jupiter.api.Test;

class FeatureLevelRulesTest {
    private final AdminWire.NodeState first = node("n1", 1, true);
    private final AdminWire.NodeState newer = node("n2", 3, true);

    @Test
    void common_isWhatTheOldestNodeReads() {
        assertThat(FeatureLevelRules.common(List.of(first, newer))).isEqualTo(1);
        assertThat(FeatureLevelRules.common(List.of(newer, node("n3", 2, true))))
                .isEqualTo(2);
    }

    @Test
    void obstacle_isANodeThatDoesNotReadTheLevel() {
        assertThat(FeatureLevelRules.obstacle(List.of(newer, first), 2))
                .hasValueSatisfying(
                        message -> assertThat(message).contains("n1").contains("upgrade"));
        assertThat(FeatureLevelRules.obstacle(List.of(newer, first), 1)).isEmpty();
    }

    @Test
    void obstacle_isANodeThatDoesNotAnswer() {
        assertThat(FeatureLevelRules.obstacle(List.of(newer, node("n3", 0, false)), 0))
                .hasValueSatisfying(message -> assertThat(message).contains("n3"));
    }

    @Test
    void obstacle_isAGatewayThatWasNotUpgraded() {
        List<AdminWire.NodeState> nodes = List.of(node("a", 5, true).toBuilder()
                .putGatewayFeatureLevels("edge", 4)
                .build());

        assertThat(FeatureLevelRules.obstacle(nodes, 0))
                .contains("Gateway edge reads no feature level above 4; upgrade it first.");
        assertThat(FeatureLevelRules.obstacle(nodes, 4)).isEmpty();
    }

    private static AdminWire.NodeState node(String id, int supported, boolean reachable) {
        return AdminWire.NodeState.newBuilder()
                .setNodeId(id)
                .setSupportedFeatureLevel(supported)
                .setReachable(reachable)
                .build();
    }
}
