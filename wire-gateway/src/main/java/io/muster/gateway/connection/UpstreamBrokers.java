package io.muster.gateway.connection;

import io.muster.gateway.kafka.UpstreamVersions;
import io.muster.gateway.kafka.VirtualBrokers;
import io.muster.gateway.proxy.BrokerPulse;

/**
 * The upstream brokers as the connections of a gateway know them.
 *
 * @param addresses the upstream and gateway address of each
 * @param pulse which of them are silent
 * @param wiring how they are connected to
 * @param anonymous whether they require no authentication
 */
public record UpstreamBrokers(
        VirtualBrokers addresses,
        UpstreamVersions versions,
        BrokerPulse pulse,
        UpstreamWiring wiring,
        boolean anonymous) {}
