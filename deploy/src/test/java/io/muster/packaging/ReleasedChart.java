package io.muster.packaging;

import io.muster.cli.CommandRun;
import io.muster.testing.Prerequisites;
import java.nio.file.Files;
import java.nio.file.Path;

/** The charts of 0.7.0 and later releases, from the history. Add each release whose chart differs from the last. */
enum ReleasedChart {
    V0_7("16790cac", "0.7.0");

    private final String commit;
    private final String version;

    ReleasedChart(String commit, String version) {
        this.commit = commit;
        this.version = version;
    }

    String version() {
        return version;
    }

    /** Returns the chart's directory, which it makes once in this one. */
    Path in(Path directory) throws Exception {
        Path chart = directory.resolve(version);
        if (!Files.exists(chart.resolve("Chart.yaml"))) {
            CommandRun copy = Programs.run(
                    "bash",
                    "-ec",
                    "set -o pipefail; git -C .. archive $0:deploy/helm/muster | tar -x -C \"$1\"",
                    commit,
                    Files.createDirectories(chart));
            Prerequisites.require(copy.exit() == 0, "the history lacks " + commit + ": " + copy.output());
            Path metadata = chart.resolve("Chart.yaml");
            Files.writeString(metadata, Files.readString(metadata).replace("${project.version}", version));
            Files.copy(MonitoringFiles.ALERTS, chart.resolve("alerts.yaml"));
        }
        return chart;
    }
}
