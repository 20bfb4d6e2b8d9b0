package io.muster.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.rpc.proto.Wire;
import io.muster.session.GatewayPresence.Details;
import io.muster.wire.PresenceCodec;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GatewayPresenceTest {
    private static final GatewayPresence A = withSparePort(150);

    @Test
    void presence_namesTheBrokersWithSparePorts_alsoFromAGatewayOf070() {
        Wire.GatewayPresence message = PresenceCodec.encode(A);
        Wire.GatewayPresence of070 =
                message.toBuilder().clearBrokerIds().addBrokerIds(1).build();

        assertThat(PresenceCodec.decode(message)).isEqualTo(A);
        assertThat(PresenceCodec.decode(of070)).isEqualTo(A);
    }

    @Test
    void reportsThatDifferInAPort_leaveThatBrokerOut() {
        assertThat(A.agreedWith(A)).isEqualTo(A);
        assertThat(A.agreedWith(withSparePort(151)).brokerPorts()).isEqualTo(Map.of(1, 101));
    }

    private static GatewayPresence withSparePort(int port) {
        return new GatewayPresence(
                "a", 100, Set.of(1, 100_000), false, new Details(99, Map.of(100_000, port), "east", Set.of(1)));
    }
}
