package io.muster.gateway.coordinator;

import io.muster.session.GatewayPresence;
import java.util.List;
import java.util.Set;

/** A gateway with a port for broker 1 that keeps what it receives about the others. */
final class PresenceRecorder implements AdvertisedGateway {
    private final String host;
    volatile List<GatewayPresence> live = List.of();

    PresenceRecorder(String host) {
        this.host = host;
    }

    @Override
    public GatewayPresence presence(boolean cutOff) {
        return new GatewayPresence(host, 100, Set.of(1), cutOff);
    }

    @Override
    public void liveGateways(List<GatewayPresence> gateways) {
        live = gateways;
    }
}
