package io.muster.server.config;

import io.muster.server.config.yaml.ConfigSection;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/**
 * How a process is observed.
 *
 * @param port the HTTP port of metrics and probes, 1 to 65535; 0 if there is none, and then nothing is measured
 * @param jsonLogs whether the log is written as JSON rather than text
 * @param console from the section {@code console}
 */
public record MonitoringConfig(String listenHost, int port, boolean jsonLogs, ConsoleConfig console) {
    private static final int MAX_PORT = 65_535;

    static MonitoringConfig read(ConfigSection section, ConsoleConfig console) {
        String format =
                section.choice("logFormat", "text", List.of("text", "json")).orElseThrow();
        int port = section.integer("port", 0, 1, MAX_PORT);
        MonitoringConfig config = new MonitoringConfig(
                ConfigHosts.host(section, "listenHost", "127.0.0.1", port != 0, "monitoring.port"),
                port,
                format.equals("json"),
                console);
        section.requireNothingElse();
        return config;
    }

    /** Where metrics and probes are served, if anywhere. */
    public Optional<InetSocketAddress> address() {
        return port == 0 ? Optional.empty() : Optional.of(new InetSocketAddress(listenHost, port));
    }
}
