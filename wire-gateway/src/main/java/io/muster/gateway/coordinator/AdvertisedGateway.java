package io.muster.gateway.coordinator;

import io.muster.session.GatewayPresence;
import java.util.List;

/** A gateway that shares the brokers with the other gateways of its cluster. No method may block. */
public interface AdvertisedGateway {
    /** Where it takes clients now, with {@code cutOff} as given. */
    GatewayPresence presence(boolean cutOff);

    /** Receives the live gateways in the order of their addresses, whenever they change; none if no node answers. */
    void liveGateways(List<GatewayPresence> gateways);
}
