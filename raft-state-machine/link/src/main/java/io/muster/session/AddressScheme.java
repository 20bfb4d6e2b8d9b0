package io.muster.session;

import io.muster.core.collection.SafeCopies;
import java.util.Map;

/**
 * Where a gateway shows the brokers: on a port each or, if its host has {@code {id}} in it, under a host name each on
 * one port (ADR 11).
 *
 * @param host the gateway's advertised host
 * @param sparePorts the ports that are not {@code basePort} plus the broker's id, by that id
 */
public record AddressScheme(String host, int basePort, Map<Integer, Integer> sparePorts) {
    private static final String ID = "{id}";

    public AddressScheme {
        sparePorts = SafeCopies.mapOf(sparePorts);
    }

    /** A scheme without spare ports. */
    public AddressScheme(String host, int basePort) {
        this(host, basePort, Map.of());
    }

    /** Whether all brokers have the same port. */
    public boolean sharesPort() {
        return host.contains(ID);
    }

    public String hostOf(int brokerId) {
        return host.replace(ID, Integer.toString(brokerId));
    }

    /** Only for a broker whose port is open. */
    public int portOf(int brokerId) {
        return sharesPort() ? basePort : sparePorts.getOrDefault(brokerId, basePort + brokerId);
    }

    /** The name that clients bootstrap from. On a shared port it leads to any broker. */
    public String bootstrapHost() {
        return host.replace(ID, "bootstrap");
    }
}
