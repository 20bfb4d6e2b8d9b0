package io.muster.admin.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.rpc.proto.AdminWire;
import io.muster.session.GatewayPresence;
import io.muster.session.GatewayPresence.Details;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeStatusCodecTest {
    @Test
    void status_namesEachGatewayThatTakesClientsOnce() {
        Details sparePort = new Details(99, Map.of(100_000, 150), "east", Set.of(1));
        GatewayPresence spare = new GatewayPresence("a", 100, Set.of(1, 100_000), false, sparePort);
        GatewayPresence derived = new GatewayPresence("::1", 200, Set.of(1, 2, 3), false);
        GatewayPresence shared = new GatewayPresence("b-{id}.c", 300, Set.of(1, 2), false);
        GatewayPresence draining = new GatewayPresence("d", 400, Set.of(), false);

        AdminWire.ClusterStatusResponse status = NodeStatusCodec.merge(
                        List.of(node(spare, shared), node(draining, derived, spare)))
                .build();

        assertThat(status.getBootstrapServers()).isEqualTo("[::1]:201,[::1]:202,a:99,b-bootstrap.c:300");
        assertThat(status.getGatewayListenersList())
                .extracting(AdminWire.GatewayListeners::getBrokerPortsMap)
                .containsExactly(Map.of(1, 201, 2, 202, 3, 203), Map.of(1, 101, 100_000, 150), Map.of(1, 300, 2, 300));
    }

    private static AdminWire.NodeState node(GatewayPresence... gateways) {
        return AdminWire.NodeState.newBuilder()
                .addAllGatewayListeners(NodeStatusCodec.encode(List.of(gateways)))
                .build();
    }
}
