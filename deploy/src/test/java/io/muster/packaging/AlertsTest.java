package io.muster.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

        Programs.run("promtool", "test", "rules", STORIES).assertSucceeded();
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
