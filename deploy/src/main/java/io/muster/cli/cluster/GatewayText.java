package io.muster.cli.cluster;

import io.muster.cli.client.Table;
import io.muster.rpc.proto.AdminWire;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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

    static List<Map<String, Object>> json(AdminWire.ClusterStatusResponse status) {
        return status.getGatewayListenersList().stream().map(GatewayText::json).toList();
    }

    /** A rack without brokers is often misspelt. */
    private static String rack(AdminWire.GatewayListeners gateway) {
        return gateway.getRack().isEmpty()
                ? "-"
                : gateway.getRack() + " (" + gateway.getRackBrokerIdsCount() + " broker(s))";
    }

    private static Map<String, Object> json(AdminWire.GatewayListeners gateway) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("host", gateway.getHost());
        json.put("basePort", gateway.getBasePort());
        json.put("bootstrapPort", gateway.getBootstrapPort());
        json.put("rack", gateway.getRack());
        json.put(
                "brokers",
                new TreeMap<>(gateway.getBrokerPortsMap())
                        .entrySet().stream()
                                .map(port -> json(gateway, port.getKey(), port.getValue()))
                                .toList());
        return json;
    }

    private static Map<String, Object> json(AdminWire.GatewayListeners gateway, int brokerId, int port) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("id", brokerId);
        json.put("port", port);
        json.put("inRack", gateway.getRackBrokerIdsList().contains(brokerId));
        return json;
    }
}
