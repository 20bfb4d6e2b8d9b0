package io.muster.gateway.upstream;

import io.muster.session.AddressScheme;

/** Where a broker listens. */
public record BrokerAddress(String host, int port) {
    /** Where a gateway shows a broker whose port is open. */
    public static BrokerAddress in(AddressScheme gateway, int brokerId) {
        return new BrokerAddress(gateway.hostOf(brokerId), gateway.portOf(brokerId));
    }
}
