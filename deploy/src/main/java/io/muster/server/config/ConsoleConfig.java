package io.muster.server.config;

import io.muster.gateway.config.GatewayLocation;
import io.muster.security.ClusterTls;
import io.muster.server.config.MusterConfig.ConfiguredCluster;
import io.muster.server.config.MusterConfig.OwnNode;
import io.muster.server.config.MusterConfig.Role;
import io.muster.server.config.yaml.ConfigSection;
import java.util.List;

/**
 * Where the web console is served.
 *
 * @param port 1 to 65535; 0 if there is no console
 * @param hostNames the names under which a console without TLS answers, besides localhost and IP addresses
 * @param useTls false to serve plain HTTP even in a cluster with TLS
 */
public record ConsoleConfig(String listenHost, int port, List<String> hostNames, boolean useTls) {
    public ConsoleConfig {
        hostNames = List.copyOf(hostNames);
    }

    static ConsoleConfig read(ConfigSection root, OwnNode node, ConfiguredCluster cluster) {
        ConfigSection section = root.section("console");
        int port = section.integer("port", 0, 1, MusterConfig.Address.MAX_PORT);
        ConsoleConfig config = new ConsoleConfig(
                ConfigHosts.host(section, "listenHost", "127.0.0.1", port != 0, "console.port"),
                port,
                section.has("hostNames") ? section.strings("hostNames") : List.of(),
                section.flag("useTls", true));
        config.hostNames()
                .forEach(name -> ConfigHosts.whyInvalid(name, "console.port")
                        .ifPresent(cause -> section.warn(
                                "hostNames",
                                "console.hostNames: no request will match '" + name + "', which " + cause)));
        boolean allowPlaintext = section.flag("allowPlaintext", false);
        section.requireNothingElse();
        if (config.isOn() && !node.has(Role.COORDINATOR) && root.isValid("node.roles")) {
            section.refuse("port", "is set, but only a node with the role coordinator serves the console");
        }
        if (!config.useTls() && !allowPlaintext) {
            section.refuse(
                    "useTls",
                    "is false, so the console would ask for no certificate. Confirm that with console.allowPlaintext");
        }
        boolean open =
                !(cluster.credentials() instanceof ClusterTls) && !GatewayLocation.isLoopback(config.listenHost());
        if (config.isOn() && open && !allowPlaintext && root.isValid("cluster.tlsDirectory")) {
            section.refuse(
                    "listenHost",
                    "is " + config.listenHost() + ", where everybody could read the console without TLS."
                            + " Use 127.0.0.1, or set cluster.tlsDirectory or console.allowPlaintext");
        }
        return config;
    }

    public boolean isOn() {
        return port != 0;
    }
}
