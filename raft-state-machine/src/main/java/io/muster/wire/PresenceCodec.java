package io.muster.wire;

import io.muster.core.Copies;
import io.muster.rpc.proto.Wire;
import io.muster.session.GatewayPresence;
import java.util.List;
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
        return new GatewayPresence(
                message.getHost(),
                message.getBasePort(),
                Copies.setOf(message.getBrokerIdsList()),
                message.getCutOff());
    }

    /** A node's answer. */
    public static List<GatewayPresence> decode(Wire.LiveGateways message) {
        return message.getGatewaysList().stream().map(PresenceCodec::decode).toList();
    }
}
