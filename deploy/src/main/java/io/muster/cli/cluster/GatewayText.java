package io.muster.cli.cluster;

import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.rpc.proto.AdminWire;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Shows where the gateways take clients, for {@code cluster status}. */
final class GatewayText {
    private GatewayText() {}

    /** The table and the clients' {@code bootstrap.servers}, after an empty line; nothing if no gateway is known. */
    static String text(AdminWire.ClusterStatusResponse status) {
        if (status.getGatewayListenersCount() == 0) {
            return "";
        }
        Table table = new Table("GATEWAY", "RACK", "BOOTSTRAP PORT", "BROKER:PORT");
        status.getGatewayListenersList()
                .forEach(gateway -> table.row(
                        gateway.getHost(),
                        rack(gateway),
                        gateway.getBootstrapPort() == 0 ? "-" : gateway.getBootstrapPort(),
                        new TreeMap<>(gateway.getBrokerPortsMap())
                                .entrySet().stream()
                                        .map(port -> port.getKey() + ":" + port.getValue())
                                        .collect(Collectors.joining(" "))));
        return "%n%s%nClients: bootstrap.servers=%s%n".formatted(table, status.getBootstrapServers());
    }

    /** A rack without brokers is often misspelt. */
    private static String rack(AdminWire.GatewayListeners gateway) {
        return gateway.getRack().isEmpty()
                ? "-"
                : gateway.getRack() + " (" + gateway.getRackBrokerIdsCount() + " broker(s))";
    }

    static Json json(AdminWire.GatewayListeners gateway) {
        return new Json()
                .put("host", gateway.getHost())
                .put("basePort", gateway.getBasePort())
                .put("bootstrapPort", gateway.getBootstrapPort())
                .put("rack", gateway.getRack())
                .putEach("brokers", new TreeSet<>(gateway.getBrokerPortsMap().keySet()), id -> json(gateway, id));
    }

    private static Json json(AdminWire.GatewayListeners gateway, int brokerId) {
        return new Json()
                .put("id", brokerId)
                .put("port", gateway.getBrokerPortsOrThrow(brokerId))
                .put("inRack", gateway.getRackBrokerIdsList().contains(brokerId));
    }
}
