package io.muster.gateway.config;

import io.muster.session.AddressScheme;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where clients find a gateway (ADR 11).
 *
 * @param host the name or address by which clients reach it; see {@link AddressScheme} for a name per broker
 * @param basePort the port of broker 0; broker n has this plus n, unless it gets a spare port
 * @param maxPort the highest port that a broker may get
 * @param rack empty if the gateway has none
 * @param portsFile keeps the brokers' ports across restarts
 */
public record GatewayLocation(
        String host,
        int basePort,
        int maxPort,
        Optional<BootstrapPort> bootstrap,
        String rack,
        Optional<Path> portsFile) {
    public static final int HIGHEST_PORT = 65_535;

    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[?::1]?");

    /**
     * A port just below the base port would often be a broker's port of another gateway on the machine, and so would one at a round
     * distance.
     */
    private static final int BOOTSTRAP_DISTANCE = 1_001;

    public GatewayLocation {
        if (basePort < 1 || basePort > HIGHEST_PORT) {
            throw new IllegalArgumentException("the base port must be between 1 and 65535, but is " + basePort);
        }
        if (maxPort < basePort || maxPort > HIGHEST_PORT) {
            throw new IllegalArgumentException(
                    "the highest port must be between " + basePort + " and 65535, but is " + maxPort);
        }
    }

    /**
     * The port that leads to any live broker.
     *
     * @param required whether the gateway must not start without it
     */
    public record BootstrapPort(int port, boolean required) {}

    /** The default ports, which are not kept, and no rack. */
    public static GatewayLocation of(String host, int basePort) {
        return new GatewayLocation(
                host, basePort, HIGHEST_PORT, defaultBootstrap(host, basePort), "", Optional.empty());
    }

    /** A shared port needs none, because it has a name for the purpose. */
    public static Optional<BootstrapPort> defaultBootstrap(String host, int basePort) {
        return basePort <= BOOTSTRAP_DISTANCE || new AddressScheme(host, basePort).sharesPort()
                ? Optional.empty()
                : Optional.of(new BootstrapPort(basePort - BOOTSTRAP_DISTANCE, false));
    }

    /** The addresses, apart from spare ports. */
    public AddressScheme addresses() {
        return new AddressScheme(host, basePort);
    }

    /** Whether the broker's id leads to a port in the range, other than the bootstrap port. */
    public boolean fits(int brokerId) {
        return brokerId <= maxPort - basePort && !isBootstrap(basePort + brokerId);
    }

    /** How many brokers can have a port of their own. */
    public int capacity() {
        boolean inRange = bootstrap
                .filter(own -> own.port() >= basePort && own.port() <= maxPort)
                .isPresent();
        return maxPort - basePort + (inRange ? 0 : 1);
    }

    public boolean isBootstrap(int port) {
        return bootstrap.filter(own -> own.port() == port).isPresent();
    }

    /** Whether only its own machine reaches this host. Nothing is looked up. */
    public static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }
}
