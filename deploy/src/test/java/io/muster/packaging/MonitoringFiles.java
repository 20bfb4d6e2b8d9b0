package io.muster.packaging;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The shipped dashboard and alerts. */
final class MonitoringFiles {
    static final Path ALERTS = Path.of("monitoring/alerts.yaml");
    private static final Path DASHBOARD = Path.of("monitoring/dashboard.json");

    private MonitoringFiles() {}

    static List<String> kedaQueries() throws IOException {
        List<String> queries = new ArrayList<>();
        for (String file : List.of("monitoring/keda.yaml", "monitoring/keda-load.yaml")) {
            queries.addAll(new YAMLMapper().readTree(Path.of(file).toFile()).findValuesAsText("query"));
        }
        return queries;
    }

    /** The PromQL of all alerts, panels and dashboard variables, and of the KEDA examples. */
    static List<String> queries() throws IOException {
        JsonNode dashboard = new ObjectMapper().readTree(DASHBOARD.toFile());
        return Stream.of(
                        new YAMLMapper().readTree(ALERTS.toFile()).findValuesAsText("expr"),
                        dashboard.findValuesAsText("expr"),
                        kedaQueries(),
                        Matches.of("label_values\\((.*),", String.join("\n", dashboard.findValuesAsText("query"))))
                .flatMap(List::stream)
                .map(query -> query.replace("$__rate_interval", "1m").replace("$group", ".*"))
                .toList();
    }
}
