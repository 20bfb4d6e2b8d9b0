package io.muster.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.Wire;
import io.muster.session.GatewayPresence.Details;
import io.muster.wire.ListenersCodec;
import io.muster.wire.PresenceCodec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GatewayPresenceTest {
    private static final GatewayPresence A = withSparePort(150);

    @Test
    void olderRelease_seesOnlyThePortsThatItCanCompute() {
        Wire.GatewayPresence message = PresenceCodec.encode(A);
        GatewayPresence throughOlderNode =
                PresenceCodec.decode(message.toBuilder().clearDetails().build());

        assertThat(PresenceCodec.decode(message)).isEqualTo(A);
        assertThat(throughOlderNode).isEqualTo(new GatewayPresence("a", 100, Set.of(1), false));
        assertThat(A.agreedWith(throughOlderNode)).isEqualTo(throughOlderNode);
        assertThat(throughOlderNode.agreedWith(A)).isEqualTo(throughOlderNode);
    }

    @Test
    void reportsThatDifferInAPort_leaveThatBrokerOut() {
        assertThat(A.agreedWith(A)).isEqualTo(A);
        assertThat(A.agreedWith(withSparePort(151)).brokerPorts()).isEqualTo(Map.of(1, 101));
    }

    @Test
    void status_namesEachGatewayThatTakesClientsOnce() {
        GatewayPresence older = new GatewayPresence("::1", 200, Set.of(1, 2, 3), false);
        GatewayPresence shared = new GatewayPresence("b-{id}.c", 300, Set.of(1, 2), false);
        GatewayPresence draining = new GatewayPresence("d", 400, Set.of(), false, Optional.of(Details.NONE));

        AdminWire.ClusterStatusResponse status = ListenersCodec.merge(
                        List.of(node(A, shared), node(draining, older, A)))
                .build();

        assertThat(status.getBootstrapServers()).isEqualTo("[::1]:201,[::1]:202,a:99,b-bootstrap.c:300");
        assertThat(status.getGatewayListenersList())
                .extracting(AdminWire.GatewayListeners::getBrokerPortsMap)
                .containsExactly(Map.of(1, 201, 2, 202, 3, 203), Map.of(1, 101, 100_000, 150), Map.of(1, 300, 2, 300));
    }

    private static AdminWire.NodeState node(GatewayPresence... gateways) {
        return AdminWire.NodeState.newBuilder()
                .addAllGatewayListeners(ListenersCodec.encode(List.of(gateways)))
                .build();
    }

    private static GatewayPresence withSparePort(int port) {
        return new GatewayPresence(
                "a",
                100,
                Set.of(1, 100_000),
                false,
                Optional.of(new Details(99, Map.of(100_000, port), "east", Set.of(1))));
    }
}
