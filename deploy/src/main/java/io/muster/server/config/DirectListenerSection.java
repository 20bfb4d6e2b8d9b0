package io.muster.server.config;

import io.muster.gateway.config.DirectListener;
import io.muster.gateway.config.GatewayLocation;
import io.muster.server.config.yaml.ConfigSection;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads the keys of {@code gateway} for direct records. */
final class DirectListenerSection {
    private static final String LISTENER = "directListener";
    private static final String BASE_PORT = "directBasePort";

    private DirectListenerSection() {}

    static Optional<DirectListener> read(ConfigSection gateway, GatewayLocation location) {
        Optional<DirectListener> advertised = advertised(gateway);
        int basePort = gateway.integer(BASE_PORT, 0, 1, GatewayLocation.HIGHEST_PORT);
        if (basePort > 0 && advertised.isEmpty() && gateway.isValid(LISTENER)) {
            gateway.refuse(BASE_PORT, "needs gateway." + LISTENER);
        }
        String key = basePort > 0 ? BASE_PORT : LISTENER;
        try {
            return advertised.map(
                    listener -> apartFrom(location, basePort > 0 ? listener.withBasePort(basePort) : listener));
        } catch (IllegalArgumentException e) {
            gateway.refuse(key, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    static Optional<DirectListener> advertised(ConfigSection gateway) {
        try {
            return gateway.optionalString(LISTENER).map(DirectListener::parse);
        } catch (IllegalArgumentException e) {
            gateway.refuse(LISTENER, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private static DirectListener apartFrom(GatewayLocation location, DirectListener listener) {
        if (IntStream.rangeClosed(listener.basePort(), listener.localPort(listener.lastPort()))
                .anyMatch(port -> port == location.basePort() || location.isBootstrap(port))) {
            throw new IllegalArgumentException(
                    "needs ports of its own, apart from gateway.basePort and the bootstrap port");
        }
        return listener;
    }
}
