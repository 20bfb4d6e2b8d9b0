package io.muster.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.rpc.proto.Wire;
import io.muster.session.GatewayPresence.Details;
import io.muster.wire.PresenceCodec;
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

    private static GatewayPresence withSparePort(int port) {
        return new GatewayPresence(
                "a",
                100,
                Set.of(1, 100_000),
                false,
                Optional.of(new Details(99, Map.of(100_000, port), "east", Set.of(1))));
    }
}
