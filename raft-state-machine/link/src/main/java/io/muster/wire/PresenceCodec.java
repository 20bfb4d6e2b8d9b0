package io.muster.wire;

import io.muster.core.collection.SafeCopies;
import io.muster.rpc.proto.Wire;
import io.muster.session.GatewayPresence;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Translates what gateways learn of each other. */
public final class PresenceCodec {
    private PresenceCodec() {}

    /** One gateway's announcement. */
    public static Wire.GatewayPresence encode(GatewayPresence presence) {
        return Wire.GatewayPresence.newBuilder()
                .setHost(presence.host())
                .setBasePort(presence.basePort())
                .addAllBrokerIds(new TreeSet<>(presence.brokerIds()))
                .setCutOff(presence.cutOff())
                .setDetails(encode(presence.details()))
                .build();
    }

    private static Wire.GatewayPresence.Details encode(GatewayPresence.Details details) {
        return Wire.GatewayPresence.Details.newBuilder()
                .setBootstrapPort(details.bootstrapPort())
                .putAllSparePorts(details.sparePorts())
                .setRack(details.rack())
                .addAllRackBrokerIds(new TreeSet<>(details.rackBrokerIds()))
                .build();
    }

    /** A node's answer. */
    public static Wire.LiveGateways encode(List<GatewayPresence> live) {
        return Wire.LiveGateways.newBuilder()
                .addAllGateways(live.stream().map(PresenceCodec::encode).toList())
                .build();
    }

    /** One gateway's announcement. */
    public static GatewayPresence decode(Wire.GatewayPresence message) {
        Set<Integer> brokerIds = new TreeSet<>(message.getBrokerIdsList());
        // 0.7.0 leaves these out.
        brokerIds.addAll(message.getDetails().getSparePortsMap().keySet());
        return new GatewayPresence(
                message.getHost(), message.getBasePort(), brokerIds, message.getCutOff(), decode(message.getDetails()));
    }

    private static GatewayPresence.Details decode(Wire.GatewayPresence.Details message) {
        return new GatewayPresence.Details(
                message.getBootstrapPort(),
                message.getSparePortsMap(),
                message.getRack(),
                SafeCopies.setOf(message.getRackBrokerIdsList()));
    }

    /** A node's answer. */
    public static List<GatewayPresence> decode(Wire.LiveGateways message) {
        return message.getGatewaysList().stream().map(PresenceCodec::decode).toList();
    }
}
