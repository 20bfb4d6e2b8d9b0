package io.muster.gateway.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.session.GatewayPresence;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PresenceExchangeTest {
    private static final GatewayPresence A = new GatewayPresence("a", 100, Set.of(1, 2), false);
    private static final GatewayPresence B = new GatewayPresence("b", 100, Set.of(1, 2), false);

    private final PresenceRecorder own = new PresenceRecorder("a");
    private final ListeningNode one = new ListeningNode();
    private final ListeningNode two = new ListeningNode();
    private long nowNanos;
    private boolean led = true;
    private final PresenceExchange exchange = new PresenceExchange(() -> led, () -> nowNanos);

    @BeforeEach
    void connect() {
        exchange.onOpened(one);
        exchange.onOpened(two);
        exchange.advertise(own);
    }

    @Test
    void gateway_isLive_whileAnyConnectedNodeListsIt() {
        exchange.onLiveGateways(one, List.of(A));
        exchange.onLiveGateways(two, List.of(B, A));
        assertThat(own.live).containsExactly(A, B);

        exchange.onClosed(two);
        exchange.onLiveGateways(two, List.of(B, A));

        assertThat(own.live).containsExactly(A);
    }

    @Test
    void gateway_withoutAPresence_sendsAPingInstead() {
        PresenceExchange unadvertised = new PresenceExchange(() -> led, () -> nowNanos);
        unadvertised.onOpened(one);

        unadvertised.announce();

        assertThat(one.pings).isOne();
    }

    @Test
    void answer_ofASilentNode_expires() {
        exchange.onLiveGateways(two, List.of(A, B));
        nowNanos += GatewayPresence.LIFETIME.toNanos();
        exchange.onLiveGateways(one, List.of(A));
        assertThat(own.live).containsExactly(A, B);

        nowNanos++;
        exchange.announce();

        assertThat(own.live).containsExactly(A);
    }

    @Test
    void port_thatOneNodeListsAsClosed_isClosed() {
        GatewayPresence draining = new GatewayPresence("b", 100, Set.of(), false);

        exchange.onLiveGateways(one, List.of(draining));
        exchange.onLiveGateways(two, List.of(B));

        assertThat(own.live).containsExactly(draining);
    }

    @Test
    void gateway_withoutALeader_isCutOffOnlyAfterTheTimeOfAnElection() {
        one.presences.clear();

        led = false;
        nowNanos += PresenceExchange.CUT_OFF_AFTER.toNanos() - 1;
        exchange.announce();
        nowNanos++;
        exchange.announce();
        led = true;
        exchange.announce();

        assertThat(one.presences).extracting(GatewayPresence::cutOff).containsExactly(false, true, false);
    }
}
