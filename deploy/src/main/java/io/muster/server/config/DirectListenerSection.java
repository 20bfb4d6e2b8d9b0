package io.muster.server.config;

import io.muster.gateway.config.DirectListener;
import io.muster.gateway.config.GatewayLocation;
import io.muster.gateway.config.TlsConfig;
import io.muster.server.config.yaml.ConfigSection;
import java.util.Optional;

/** Reads the keys of {@code gateway} for direct records. */
final class DirectListenerSection {
    static final String NO_CERTIFICATE_LOGINS =
            "cannot be used with gateway.tls.credentialsDirectory, because no gateway would log in for a client at the other brokers";

    private static final String LISTENER = "directListener";
    private static final String BASE_PORT = "directBasePort";

    private DirectListenerSection() {}

    static Optional<DirectListener> read(ConfigSection gateway, GatewayLocation location, Optional<TlsConfig> tls) {
        Optional<DirectListener> advertised = advertised(gateway);
        int basePort = gateway.integer(BASE_PORT, 0, 1, GatewayLocation.HIGHEST_PORT);
        if (basePort > 0 && advertised.isEmpty() && gateway.isValid(LISTENER)) {
            gateway.refuse(BASE_PORT, "needs gateway." + LISTENER);
        }
        if (advertised.isPresent()
                && tls.flatMap(TlsConfig::credentialsDirectory).isPresent()) {
            gateway.refuse(LISTENER, NO_CERTIFICATE_LOGINS);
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
        if (listener.listensOn(location.basePort())
                || location.bootstrap()
                        .filter(own -> listener.listensOn(own.port()))
                        .isPresent()) {
            throw new IllegalArgumentException(
                    "needs ports of its own, apart from gateway.basePort and the bootstrap port");
        }
        return listener;
    }
}
