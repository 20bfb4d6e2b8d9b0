package io.muster.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.server.monitoring.GroupMetricsPage;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Prometheus's own tool validates the alerts and panels. {@code MonitoringTest} compares them with a real scrape. */
class AlertsTest {
    private static final Path STORIES = Path.of("src/test/resources/packaging/alerts-test.yaml");

    @Test
    @Tag("full")
    void everyAlert_firesInItsStory_andNotBefore() throws Exception {
        assertThat(Matches.of("alertname=\"(\\w+)", Files.readString(STORIES)))
                .hasSameElementsAs(Matches.of("- alert: (\\w+)", Files.readString(MonitoringFiles.ALERTS)));
        assertThat(Files.readString(STORIES)).contains(MonitoringFiles.kedaQueries());

        Programs.run("promtool", "test", "rules", STORIES).assertSucceeded();
    }

    @Test
    @Tag("full")
    void amongFiveHundredGroups_theAlertsOfTheThreeIllOnesFire(@TempDir Path directory) throws Exception {
        // Given
        GroupMetricsPage groups = new GroupMetricsPage(".*", 1_000);
        IntStream.range(0, 500).forEach(number -> groups.add("g" + number));
        groups.healthOf("g7").setLag(1_000_000).setLagMillis(600_000);
        groups.healthOf("g100").setStuck(true);
        groups.healthOf("g250").setFlapping(true);
        groups.healthOf("g499").setReadsNothing(true);

        // When
        List<Map<String, String>> scrapes = groups.series().stream()
                .map(line -> line.split(" ", -1))
                .map(sample -> Map.of("series", sample[0], "values", sample[1] + "x10"))
                .toList();

        // Then
        List<Map<String, Object>> alerts = List.of(
                firing("MusterGroupStuck", "g100"),
                firing("MusterGroupFlapping", "g250"),
                firing("MusterGroupReadsNothing", "g499"));
        Map<String, Object> check = Map.of(
                "expr", "sum by (alertname, alertstate, group) (ALERTS)", "eval_time", "6m", "exp_samples", alerts);
        Map<String, Object> story =
                Map.of("interval", "1m", "input_series", scrapes, "promql_expr_test", List.of(check));
        File file = directory.resolve("groups.yaml").toFile();
        String rules = MonitoringFiles.ALERTS.toAbsolutePath().toString();
        new ObjectMapper().writeValue(file, Map.of("rule_files", List.of(rules), "tests", List.of(story)));
        Programs.run("promtool", "test", "rules", file).assertSucceeded();
    }

    private static Map<String, Object> firing(String alert, String groupId) {
        String labels = "{alertname=\"%s\", alertstate=\"firing\", group=\"%s\"}".formatted(alert, groupId);
        return Map.of("labels", labels, "value", 1);
    }

    @Test
    @Tag("full")
    void everyQuery_isPromQl(@TempDir Path directory) throws Exception {
        List<Map<String, String>> rules = new ArrayList<>();
        MonitoringFiles.queries().forEach(query -> rules.add(Map.of("record", "query" + rules.size(), "expr", query)));
        File file = directory.resolve("queries.yaml").toFile();
        new ObjectMapper().writeValue(file, Map.of("groups", List.of(Map.of("name", "queries", "rules", rules))));

        Programs.run("promtool", "check", "rules", "--lint-fatal", MonitoringFiles.ALERTS, file)
                .assertSucceeded();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sum by (state) (rate(muster_groups{job=\"x\"}[5m])) / muster_gone | muster_gone",
                "muster_groups{state=\"gone\"} > 0 | state=\"gone\"",
                "sum by (job, gone) (muster_groups{state=~\"st.*\"}) | gone"
            })
    void query_thatNamesWhatTheScrapeLacks_isNoticed(String query, String unknown) {
        assertThat(new Scrape("muster_groups{state=\"stable\"} 1.0\n").unknownIn(query))
                .containsExactly(unknown);
    }
}
