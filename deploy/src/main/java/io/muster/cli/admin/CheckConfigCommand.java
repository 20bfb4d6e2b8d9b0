package io.muster.cli.admin;

import io.muster.cli.config.ConfigCheck;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code muster check-config}. */
@Command(
        name = "check-config",
        description = "Checks a node's configuration file and the files that it names, and asks the upstream brokers."
                + " Lists all faults and changes nothing. Run it on the node's machine, as the node's user.",
        footer = {
            "%nExamples:",
            "  muster check-config /etc/muster/muster.yaml",
            "  muster check-config --offline -o json muster.yaml"
        },
        exitCodeList = {
            "0:The file is valid. There may be warnings.",
            "1:The file has faults.",
            "2:Wrong usage.",
            "3:The file is valid, but no upstream broker answers."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class CheckConfigCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "FILE", description = "The node's configuration (YAML).")
    private Path file;

    @Option(names = "--offline", description = "Does not connect to the brokers.")
    private boolean offline;

    @Option(
            names = {"-o", "--output"},
            defaultValue = "table",
            paramLabel = "FORMAT",
            description = "table (default) or json.")
    private AdminOptions.Format format;

    @Override
    public Integer call() {
        ConfigCheck check = ConfigCheck.of(file, !offline);
        PrintWriter out = spec.commandLine().getOut();
        out.println(format == AdminOptions.Format.json ? Json.write(check) : text(check));
        out.flush();
        if (!check.faults().isEmpty()) {
            return 1;
        }
        return check.upstream() == ConfigCheck.UpstreamState.UNREACHABLE ? ClusterHealth.UNHEALTHY_EXIT : 0;
    }

    private String text(ConfigCheck check) {
        List<String> lines = new ArrayList<>(check.faults());
        check.warnings().forEach(warning -> lines.add("Warning: " + warning));
        lines.add(
                check.faults().isEmpty() ? file + " is valid." : check.faults().size() + " fault(s).");
        lines.add(
                switch (check.upstream()) {
                    case NOT_ASKED -> "Upstream was not asked.";
                    case UNREACHABLE -> "Upstream cannot be reached.";
                    case REACHABLE ->
                        "Upstream answers: cluster " + check.clusterId() + " with brokers " + check.brokerIds() + ".";
                });
        return String.join(System.lineSeparator(), lines);
    }
}
