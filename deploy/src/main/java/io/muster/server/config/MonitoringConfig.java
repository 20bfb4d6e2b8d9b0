package io.muster.server.config;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.muster.server.config.yaml.ConfigSection;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/**
 * How a process is observed.
 *
 * @param port the HTTP port of metrics and probes, 1 to 65535; 0 if there is none, and then nothing is measured
 * @param jsonLogs whether the log is written as JSON rather than text
 * @param groups the pattern, in RE2's syntax, of the ids of the groups that get metrics of their own; empty for none
 * @param maxGroups how many of them this node publishes
 * @param console from the section {@code console}
 */
public record MonitoringConfig(
        String listenHost, int port, boolean jsonLogs, String groups, int maxGroups, ConsoleConfig console) {
    private static final int MAX_PORT = 65_535;

    static MonitoringConfig read(ConfigSection section, ConsoleConfig console) {
        String format =
                section.choice("logFormat", "text", List.of("text", "json")).orElseThrow();
        int port = section.integer("port", 0, 1, MAX_PORT);
        MonitoringConfig config = new MonitoringConfig(
                ConfigHosts.host(section, "listenHost", "127.0.0.1", port != 0, "monitoring.port"),
                port,
                format.equals("json"),
                groups(section, port),
                section.integer("maxGroups", 1_000, 1, 10_000),
                console);
        section.requireNothingElse();
        return config;
    }

    private static String groups(ConfigSection section, int port) {
        String pattern = section.optionalString("groups").orElse("");
        try {
            var unused = Pattern.compile(pattern);
        } catch (PatternSyntaxException e) {
            section.refuse(
                    "groups",
                    "must be a regular expression such as '.*' or 'orders|billing-.*': " + e.getDescription());
            return "";
        }
        if (!pattern.isEmpty() && port == 0 && section.isValid("port")) {
            section.warn("groups", "monitoring.groups has no effect without monitoring.port");
        }
        return pattern;
    }

    /** Where metrics and probes are served, if anywhere. */
    public Optional<InetSocketAddress> address() {
        return port == 0 ? Optional.empty() : Optional.of(new InetSocketAddress(listenHost, port));
    }
}
