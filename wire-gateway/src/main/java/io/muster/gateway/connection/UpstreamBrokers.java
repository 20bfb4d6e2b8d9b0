package io.muster.gateway.connection;

import io.muster.gateway.proxy.BrokerHealthProbe;
import io.muster.gateway.upstream.UpstreamVersions;
import io.muster.gateway.upstream.VirtualBrokers;

/**
 * The upstream brokers as the connections of a gateway know them.
 *
 * @param addresses the upstream and gateway address of each
 * @param health which of them are silent
 * @param connectors how they are connected to
 * @param anonymous whether they require no SASL login
 * @param direct whether this is their direct listener, whose clients also reach brokers without a gateway
 */
public record UpstreamBrokers(
        VirtualBrokers addresses,
        UpstreamVersions versions,
        BrokerHealthProbe health,
        BrokerConnectors connectors,
        boolean anonymous,
        boolean direct) {}
