package io.muster.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Sends the list of live gateways to each gateway that announces its presence. Needs no leader. Thread-safe. */
final class GatewayDirectory {
    private final LongSupplier nanoClock;

    @GuardedBy("this")
    private final Map<ConnectedGateway, Announced> live = new LinkedHashMap<>();

    private record Announced(GatewayPresence presence, long atNanos) {}

    GatewayDirectory(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Answers with the live gateways. If they have changed, all of them get the new list. */
    synchronized void onPresence(ConnectedGateway gateway, GatewayPresence presence) {
        List<GatewayPresence> before = presences();
        live.put(gateway, new Announced(presence, nanoClock.getAsLong()));
        live.values().removeIf(last -> !isFresh(last));
        if (presences().equals(before)) {
            gateway.liveGateways(before);
        } else {
            sendToAll();
        }
    }

    synchronized void onDisconnect(ConnectedGateway gateway) {
        if (live.remove(gateway) != null) {
            live.values().removeIf(last -> !isFresh(last));
            sendToAll();
        }
    }

    /** The gateways that have announced themselves lately. */
    synchronized List<GatewayPresence> current() {
        return live.values().stream()
                .filter(this::isFresh)
                .map(Announced::presence)
                .toList();
    }

    private boolean isFresh(Announced last) {
        return nanoClock.getAsLong() - last.atNanos() <= GatewayPresence.LIFETIME.toNanos();
    }

    private synchronized void sendToAll() {
        List<GatewayPresence> presences = presences();
        live.keySet().forEach(gateway -> gateway.liveGateways(presences));
    }

    private synchronized List<GatewayPresence> presences() {
        return live.values().stream().map(Announced::presence).toList();
    }
}
