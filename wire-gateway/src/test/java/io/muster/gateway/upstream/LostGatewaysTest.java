package io.muster.gateway.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.session.GatewayPresence;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LostGatewaysTest {
    private static final GatewayPresence A = gateway("a", false, 0, 1);
    private static final GatewayPresence B = gateway("b", false, 0, 1);

    @Test
    void gatewayThatIsNoLongerNamed_isLost() {
        assertThat(lossAfter(A)).hasValue(5);
        assertThat(lossAfter(A, gateway("b", false))).hasValue(5);
        assertThat(lossAfter(A, gateway("b", true, 0, 1))).hasValue(5);
        assertThat(lossAfter(A, gateway("b", false, 0))).hasValue(5);
        assertThat(lossAfter()).hasValue(5);
    }

    @Test
    void newGateway_removedBroker_andLostQuorum_areNoLoss() {
        assertThat(lossAfter(A, B, gateway("c", false, 0, 1))).isEmpty();
        assertThat(lossAfter(gateway("a", false, 0), gateway("b", false, 0))).isEmpty();
        assertThat(lossAfter(gateway("a", true, 0, 1), gateway("b", true, 0, 1)))
                .isEmpty();
    }

    @Test
    void loss_keepsItsTime_andCountsForADay() {
        // Given
        LostGateways lost = new LostGateways();
        lost.onLive(List.of(A, B), 0);
        lost.onLive(List.of(A), 5);

        // When
        lost.onLive(List.of(A, gateway("c", false, 0, 1)), 9);

        // Then
        assertThat(lost.latestLoss(Duration.ofHours(23).toNanos())).hasValue(5);
        assertThat(lost.latestLoss(Duration.ofHours(25).toNanos())).isEmpty();
    }

    private static OptionalLong lossAfter(GatewayPresence... live) {
        LostGateways lost = new LostGateways();
        lost.onLive(List.of(A, B), 0);
        lost.onLive(List.of(live), 5);
        return lost.latestLoss(10);
    }

    private static GatewayPresence gateway(String host, boolean cutOff, Integer... brokerIds) {
        return new GatewayPresence(host, 9092, Set.of(brokerIds), cutOff);
    }
}
