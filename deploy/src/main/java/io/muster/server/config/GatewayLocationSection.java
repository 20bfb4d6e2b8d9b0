package io.muster.server.config;

import io.muster.gateway.config.GatewayLocation;
import io.muster.gateway.config.GatewayLocation.BootstrapPort;
import io.muster.server.config.yaml.ConfigSection;
import io.muster.session.AddressScheme;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** Reads the keys of {@code gateway} that say where clients find it: its ports and its rack. */
final class GatewayLocationSection {
    private static final int HIGHEST = GatewayLocation.HIGHEST_PORT;

    private GatewayLocationSection() {}

    /** @param namedPorts those that other keys of the file name; the default bootstrap port must not take one from its owner */
    static GatewayLocation read(ConfigSection gateway, String host, Path dataDirectory, Set<Integer> namedPorts) {
        int basePort = gateway.integer("basePort", 19_092, 1, HIGHEST);
        int maxPort = gateway.integer("maxPort", HIGHEST, 1, HIGHEST);
        if (maxPort < basePort && gateway.isValid("basePort")) {
            gateway.refuse("maxPort", "must be at least gateway.basePort (" + basePort + "), but is " + maxPort);
        }
        return new GatewayLocation(
                host,
                basePort,
                Math.max(basePort, maxPort),
                bootstrap(gateway, new AddressScheme(host, basePort), namedPorts),
                gateway.string("rack", "").strip(),
                Optional.of(dataDirectory.resolve("ports.properties")));
    }

    private static Optional<BootstrapPort> bootstrap(
            ConfigSection gateway, AddressScheme addresses, Set<Integer> namedPorts) {
        int port = gateway.integer("bootstrapPort", -1, 0, HIGHEST);
        if (port < 0) {
            return GatewayLocation.defaultBootstrap(addresses.host(), addresses.basePort())
                    .filter(byDefault -> !namedPorts.contains(byDefault.port()));
        }
        boolean isSharedPort = addresses.sharesPort() && port == addresses.basePort();
        return port == 0 || isSharedPort ? Optional.empty() : Optional.of(new BootstrapPort(port, true));
    }
}
