package io.muster.gateway.coordinator;

import io.muster.session.GatewayPresence;
import java.util.List;

/** The local gateway's side of the exchange in which a cluster's gateways learn of each other and divide the brokers. No method may block. */
public interface AdvertisedGateway {
    /**
     * Returns the host and broker ports at which this gateway currently accepts clients, for announcing to the other gateways.
     *
     * @param cutOff whether the gateway has not reached the leader of some shard for a while; if true, the result is marked as cut off
     */
    GatewayPresence presence(boolean cutOff);

    /** Receives the live gateways, sorted by address, whenever the list changes. The list is empty if no node answers. */
    void liveGateways(List<GatewayPresence> gateways);
}
