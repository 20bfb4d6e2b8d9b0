package io.muster.cli.config;

import io.muster.gateway.upstream.JaasSyntax;
import java.util.List;
import java.util.Map;

/**
 * What {@code upstream.properties} gives.
 *
 * @param values for Kafka's client
 * @param bootstrapServers those of a properties file; empty if there are none
 */
record UpstreamProperties(Map<String, String> values, List<String> bootstrapServers) {
    /** @param needed whether the process connects to the brokers in any case */
    static UpstreamProperties read(ConfigSection upstream, boolean needed) {
        Map<String, String> values = upstream.texts("properties");
        if (values.containsKey("bootstrap.servers")) {
            upstream.refuse("properties", "must not set bootstrap.servers: use upstream.bootstrapServers");
        }
        if (!JaasSyntax.isValid(values)) {
            upstream.fault(
                    "properties.sasl.jaas.config",
                    "upstream.properties: sasl.jaas.config must be one allowed login module,"
                            + " written as: CLASS required key=\"value\";");
        }
        return new UpstreamProperties(values, List.of());
    }
}
