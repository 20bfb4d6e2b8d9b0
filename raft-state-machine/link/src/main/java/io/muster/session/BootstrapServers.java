package io.muster.session;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Chooses the addresses that belong in a client's {@code bootstrap.servers}. */
public final class BootstrapServers {
    /** Enough to get past a dead broker. */
    private static final int BROKER_PORTS = 2;

    private BootstrapServers() {}

    /** The value for these gateways; empty if none takes clients. */
    public static String over(Collection<GatewayPresence> gateways) {
        return join(gateways.stream().flatMap(gateway -> of(gateway).stream()).toList());
    }

    /** The value for these addresses, whatever their order. */
    public static String join(Collection<String> addresses) {
        return addresses.stream().distinct().sorted().collect(Collectors.joining(","));
    }

    /** One gateway's part, as {@code host:port}. Without a bootstrap port, the ports of some brokers are used. */
    public static List<String> of(GatewayPresence gateway) {
        AddressScheme scheme = gateway.addresses();
        int bootstrapPort = gateway.details().bootstrapPort();
        if (gateway.brokerIds().isEmpty()) {
            return List.of();
        }
        if (bootstrapPort != 0 || scheme.sharesPort()) {
            return List.of(address(scheme.bootstrapHost(), bootstrapPort != 0 ? bootstrapPort : scheme.basePort()));
        }
        return gateway.brokerIds().stream()
                .sorted()
                .limit(BROKER_PORTS)
                .map(id -> address(scheme.hostOf(id), scheme.portOf(id)))
                .toList();
    }

    private static String address(String host, int port) {
        boolean bareIpv6 = host.contains(":") && !host.startsWith("[");
        return (bareIpv6 ? "[" + host + "]" : host) + ":" + port;
    }
}
