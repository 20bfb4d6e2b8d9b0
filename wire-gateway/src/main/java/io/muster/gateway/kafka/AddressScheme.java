package io.muster.gateway.kafka;

/**
 * Where a gateway shows the brokers: on a port each or, if its host has {@code {id}} in it, under a host name each on
 * one port (ADR 11).
 *
 * @param host the gateway's advertised host
 */
public record AddressScheme(String host, int basePort) {
    private static final String ID = "{id}";

    /** Whether all brokers have the same port. */
    public boolean sharesPort() {
        return host.contains(ID);
    }

    /** May be above the highest port there is. */
    public long portOf(int brokerId) {
        return sharesPort() ? basePort : (long) basePort + brokerId;
    }

    /** What clients are told, for a broker whose port is open. */
    public BrokerAddress addressOf(int brokerId) {
        return new BrokerAddress(host.replace(ID, Integer.toString(brokerId)), (int) portOf(brokerId));
    }

    /** The name on a shared port that leads to any broker. */
    public String bootstrapHost() {
        return host.replace(ID, "bootstrap");
    }
}
