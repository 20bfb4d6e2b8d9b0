package io.muster.cluster.hosts;

import io.muster.cluster.hosts.HostNetwork.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What {@code muster doctor} and the shipped alerts say during a fault. */
final class OperatorView {
    static final Duration SCRAPE_INTERVAL = Duration.ofSeconds(5);

    private static final Pattern FINDING = Pattern.compile("(?m)^(\\S+(?: \\S+)*) {2,}(warning|problem) +(.*)$");
    private static final Pattern ALERT = Pattern.compile("alertname=\"(\\w+)\"([^}]*)");

    private final Lab lab;
    private final Path directory;
    private final List<NodeScrape> scrapes = new ArrayList<>();

    OperatorView(Lab lab, Path directory) {
        this.lab = lab;
        this.directory = directory;
    }

    /** Returns the doctor's warnings and problems, and keeps its whole output in this file. */
    List<String> doctor(String file) throws IOException {
        if (lab.nodes().isEmpty()) {
            return List.of();
        }
        CommandResult doctor = lab.muster(List.of("doctor", "--skip-groups"));
        Files.writeString(directory.resolve(file), doctor.output());
        if (!Set.of(0, 3, 4).contains(doctor.exit())) {
            return List.of("problem: the doctor exited with " + doctor.exit());
        }
        return FINDING.matcher(doctor.output())
                .results()
                .map(row -> row.group(2) + " " + row.group(1) + ": " + row.group(3))
                .toList();
    }

    void scrape() throws IOException {
        scrapes.add(NodeScrape.of(lab));
    }

    /**
     * The alerts that fire at the last scrape, with their labels. The rules wait for longer than a fault lasts, so here they need to
     * hold for only two scrapes. promtool is told to expect no alert, and lists those that it got.
     */
    List<String> alerts() throws IOException {
        long interval = SCRAPE_INTERVAL.toSeconds();
        String rules = Files.readString(Path.of("../deploy/monitoring/alerts.yaml"));
        Files.writeString(
                directory.resolve("alerts.yaml"), rules.replaceAll("(?m)^( +for:) .*", "$1 " + interval + "s"));
        Path test = Files.writeString(
                directory.resolve("metrics.yaml"), """
                rule_files: [alerts.yaml]
                evaluation_interval: %1$ds
                tests:
                - interval: %1$ds
                  promql_expr_test: [{expr: 'ALERTS{alertstate="firing"}', eval_time: %2$ds}]
                  input_series:
                """.formatted(interval, interval * (scrapes.size() - 1)) + series());
        CommandResult promtool = lab.network.run(Lab.OPERATOR, "promtool", "test", "rules", test.toString());
        String output = promtool.output().contains("got:") ? promtool.output() : promtool.orThrow();
        return ALERT.matcher(output)
                .results()
                .map(alert -> alert.group(1) + alert.group(2).replaceAll(", (alertstate|job|severity)=\"\\w+\"|,", ""))
                .toList();
    }

    private String series() {
        return scrapes.stream()
                .flatMap(scrape -> scrape.values().keySet().stream())
                .distinct()
                .sorted()
                .map(name -> "  - {series: '%s', values: '%s'}\n"
                        .formatted(
                                name.replace("'", "''"),
                                scrapes.stream()
                                        .map(scrape -> scrape.values().getOrDefault(name, "stale"))
                                        .collect(Collectors.joining(" "))))
                .collect(Collectors.joining());
    }
}
