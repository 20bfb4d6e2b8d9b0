package io.muster.server.config;

import io.muster.gateway.config.JaasSyntax;
import io.muster.server.config.yaml.ConfigSection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What {@code upstream.properties} gives.
 *
 * @param values for Kafka's client, with all variables resolved
 * @param bootstrapServers those of {@code bootstrap.servers}; empty if that is not set, or the section has its own
 */
record UpstreamProperties(Map<String, String> values, List<String> bootstrapServers) {
    private static final String SERVERS = "bootstrap.servers";

    /** @param needed whether the process connects to the brokers even if no property names any */
    static UpstreamProperties read(ConfigSection upstream, boolean needed) {
        Map<String, ClientProperty> written = PropertySources.read(upstream);
        ClientProperty servers = written.get(SERVERS);
        if (!needed && servers == null) {
            // A coordinator may share the file of the gateways without having their secrets.
            return new UpstreamProperties(Map.of(), List.of());
        }
        if (servers != null && upstream.has("bootstrapServers")) {
            written.remove(SERVERS);
            if (!servers.isFromFile()) {
                upstream.warn(servers.path(), servers.subject() + " has no effect beside upstream.bootstrapServers");
            }
        }
        Map<String, String> values = PropertyVariables.resolve(upstream, written.values());
        if (upstream.isValid("properties")) {
            new PropertyWarnings(upstream, values).check(written.values());
        }
        ClientProperty jaas = written.get(JaasSyntax.KEY);
        if (jaas != null && !JaasSyntax.isValid(values)) {
            upstream.fault(
                    jaas.path(),
                    jaas.subject() + " must be one allowed login module, written as: CLASS required key=\"value\";");
        }
        List<String> listed = Stream.of(values.getOrDefault(SERVERS, "").split(",", -1))
                .map(String::strip)
                .filter(server -> !server.isEmpty())
                .toList();
        values.remove(SERVERS);
        return new UpstreamProperties(values, listed);
    }

    /** Leaves out the values, which hold passwords. */
    @Override
    public String toString() {
        return "UpstreamProperties" + bootstrapServers;
    }
}
