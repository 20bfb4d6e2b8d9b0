package io.muster.session;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Sends the list of live gateways to each gateway that announces its presence. Needs no leader. Thread-safe. */
final class GatewayDirectory {
    private final LongSupplier nanoClock;
    private final Map<ConnectedGateway, Announced> live = new LinkedHashMap<>();

    private record Announced(GatewayPresence presence, long atNanos) {}

    GatewayDirectory(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Answers with the live gateways. If they have changed, all of them get the new list. */
    synchronized void onPresence(ConnectedGateway gateway, GatewayPresence presence) {
        List<GatewayPresence> before = presences();
        live.put(gateway, new Announced(presence, nanoClock.getAsLong()));
        expire();
        if (presences().equals(before)) {
            gateway.liveGateways(before);
        } else {
            sendToAll();
        }
    }

    synchronized void onDisconnect(ConnectedGateway gateway) {
        if (live.remove(gateway) != null) {
            expire();
            sendToAll();
        }
    }

    /** The gateways that have announced themselves lately. */
    synchronized List<GatewayPresence> current() {
        long nowNanos = nanoClock.getAsLong();
        return live.values().stream()
                .filter(last -> nowNanos - last.atNanos() <= GatewayPresence.LIFETIME.toNanos())
                .map(Announced::presence)
                .toList();
    }

    private void expire() {
        long nowNanos = nanoClock.getAsLong();
        live.values().removeIf(last -> nowNanos - last.atNanos() > GatewayPresence.LIFETIME.toNanos());
    }

    private void sendToAll() {
        List<GatewayPresence> presences = presences();
        live.keySet().forEach(gateway -> gateway.liveGateways(presences));
    }

    private List<GatewayPresence> presences() {
        return live.values().stream().map(Announced::presence).toList();
    }
}
