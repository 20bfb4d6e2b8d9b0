package io.muster.cluster.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** What a build offers without a running node: commands and options, variables, Helm values, alerts and quickstart.json. */
final class DeclaredSurface {
    private static final String CHART = "deploy/helm/muster/";
    private static final List<String> TEMPLATES = List.of(
            "_helpers.tpl",
            "_resources.tpl",
            "_updates.tpl",
            "config.yaml",
            "pdb.yaml",
            "prometheusrule.yaml",
            "service.yaml",
            "servicemonitor.yaml",
            "statefulset.yaml");

    private final Build build;
    private final Surface surface;

    private DeclaredSurface(Build build, Surface surface) {
        this.build = build;
        this.surface = surface;
    }

    static void addTo(Surface surface, Build build) throws Exception {
        DeclaredSurface declared = new DeclaredSurface(build, surface);
        declared.addCommand(build.commandLine().getCommandSpec());
        declared.addMatches("launcher reads", "\\$\\{?([A-Z][A-Z_]+)", "deploy/src/main/bin/muster");
        declared.addMatches("alerts", "- alert: (\\w+)", "deploy/monitoring/alerts.yaml");
        declared.addHelmValues();
        declared.addRecord("io.muster.quickstart.QuickstartFile", "");
        declared.addRecord("io.muster.quickstart.QuickstartFile$NodeEntry", "nodes[].");
    }

    /** {@code --to/1} is an option with one value. */
    private void addCommand(CommandSpec command) {
        String subject = "command " + command.qualifiedName();
        for (OptionSpec option : command.options()) {
            for (String name : option.names()) {
                counts(option.arity().min(), option.arity().max())
                        .forEach(count -> surface.add(subject, name + "/" + count));
            }
            command.interpolateVariables(false); // a default may name a variable of the environment
            String byDefault = option.defaultValue();
            command.interpolateVariables(true);
            if (byDefault != null) {
                surface.add(subject, option.longestName() + "=" + byDefault);
            }
            if (option.splitRegex().equals(",")) {
                surface.add(subject, option.longestName() + "/list");
            }
        }
        int least = command.positionalParameters().stream()
                .mapToInt(each -> each.required() ? each.arity().min() : 0)
                .sum();
        counts(least, command.positionalParameters().size())
                .forEach(count -> surface.add(subject, "arguments/" + count));
        // Every admin command needs --admin or its variable.
        surface.add(
                subject,
                command.options().stream()
                        .filter(OptionSpec::required)
                        .map(OptionSpec::longestName)
                        .filter(name -> !name.equals("--admin"))
                        .sorted()
                        .collect(Collectors.joining(",", "needs(", ")")));
        command.usageMessage().exitCodeList().keySet().forEach(code -> surface.add(subject, "exit/" + code));
        command.subcommands().values().forEach(each -> addCommand(each.getCommandSpec()));
    }

    private static IntStream counts(int min, int max) {
        return IntStream.rangeClosed(min, Math.min(max, min + 2));
    }

    /** The names only. What the defaults give depends on other values, so {@code HelmChartIT} compares the releases' renderings. */
    private void addHelmValues() throws IOException {
        addProperties("", new ObjectMapper().readTree(build.source(CHART + "values.schema.json")));
        for (String template : TEMPLATES) {
            addMatches("helm reads", "\\.Values\\.([\\w.]+)", CHART + "templates/" + template);
        }
    }

    private void addProperties(String path, JsonNode schema) {
        schema.path("properties").properties().forEach(each -> {
            surface.add("helm allows", path + "." + each.getKey());
            addProperties(path + "." + each.getKey(), each.getValue());
        });
    }

    private void addRecord(String name, String prefix) throws ClassNotFoundException {
        for (RecordComponent component : build.load(name).getRecordComponents()) {
            surface.add(
                    "quickstart.json",
                    prefix + component.getName() + ":" + component.getType().getSimpleName());
        }
    }

    private void addMatches(String subject, String regex, String path) throws IOException {
        Pattern.compile(regex)
                .matcher(build.source(path).replaceAll("(?m)^\\s*#.*", ""))
                .results()
                .forEach(match -> surface.add(subject, match.group(1)));
    }
}
