package io.muster.packaging;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The shipped dashboard and alerts. */
final class MonitoringFiles {
    static final Path ALERTS = Path.of("monitoring/alerts.yaml");
    private static final Path DASHBOARD = Path.of("monitoring/dashboard.json");
    private static final Path KEDA = Path.of("monitoring/keda.yaml");

    private MonitoringFiles() {}

    static String kedaQuery() throws IOException {
        return new YAMLMapper().readTree(KEDA.toFile()).findValue("query").asText();
    }

    /** The PromQL of all alerts, panels and dashboard variables, and of the KEDA example. */
    static List<String> queries() throws IOException {
        JsonNode dashboard = new ObjectMapper().readTree(DASHBOARD.toFile());
        return Stream.of(
                        new YAMLMapper().readTree(ALERTS.toFile()).findValuesAsText("expr"),
                        dashboard.findValuesAsText("expr"),
                        List.of(kedaQuery()),
                        Matches.of("label_values\\((.*),", String.join("\n", dashboard.findValuesAsText("query"))))
                .flatMap(List::stream)
                .map(query -> query.replace("$__rate_interval", "1m").replace("$group", ".*"))
                .toList();
    }
}
