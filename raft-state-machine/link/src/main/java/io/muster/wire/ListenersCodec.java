package io.muster.wire;

import io.muster.rpc.proto.AdminWire;
import io.muster.session.BootstrapServers;
import io.muster.session.GatewayPresence;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Translates where gateways take clients, for the admin API. */
public final class ListenersCodec {
    private ListenersCodec() {}

    /** Those of the gateways that have open ports, ordered by address. */
    public static List<AdminWire.GatewayListeners> encode(List<GatewayPresence> gateways) {
        return distinct(gateways.stream()
                .filter(gateway -> !gateway.brokerIds().isEmpty())
                .map(ListenersCodec::encode)
                .toList());
    }

    /** Begins a status with the gateways that any of the nodes knows. */
    public static AdminWire.ClusterStatusResponse.Builder merge(List<AdminWire.NodeState> nodes) {
        List<AdminWire.GatewayListeners> gateways = distinct(nodes.stream()
                .flatMap(node -> node.getGatewayListenersList().stream())
                .toList());
        return AdminWire.ClusterStatusResponse.newBuilder()
                .addAllGatewayListeners(gateways)
                .setBootstrapServers(BootstrapServers.join(gateways.stream()
                        .flatMap(gateway -> gateway.getBootstrapServersList().stream())
                        .toList()));
    }

    private static AdminWire.GatewayListeners encode(GatewayPresence gateway) {
        AdminWire.GatewayListeners.Builder message = AdminWire.GatewayListeners.newBuilder()
                .setHost(gateway.host())
                .setBasePort(gateway.basePort())
                .setBootstrapPort(gateway.detailsOrNone().bootstrapPort())
                .addAllBootstrapServers(BootstrapServers.of(gateway))
                .setRack(gateway.detailsOrNone().rack())
                .addAllRackBrokerIds(new TreeSet<>(gateway.detailsOrNone().rackBrokerIds()));
        gateway.brokerPorts().forEach(message::putBrokerPorts);
        return message.build();
    }

    private static List<AdminWire.GatewayListeners> distinct(List<AdminWire.GatewayListeners> gateways) {
        Map<String, AdminWire.GatewayListeners> byAddress = new TreeMap<>();
        gateways.forEach(gateway -> byAddress.putIfAbsent(gateway.getHost() + ":" + gateway.getBasePort(), gateway));
        return List.copyOf(byAddress.values());
    }
}
